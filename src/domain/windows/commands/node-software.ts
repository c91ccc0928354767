import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { checkNodeRunning, getNodeByName } from './computer-checks.ts';

const scannerStates = { start: 'running', stop: 'stopped', uninstall: 'uninstalled' } as const;
const scannerEvents = {
  start: 'scanner.started',
  stop: 'scanner.stopped',
  uninstall: 'scanner.uninstalled',
} as const;

export interface ControlVirusScanner {
  readonly type: 'controlVirusScanner';
  readonly node: string;
  readonly action: keyof typeof scannerStates;
}

/** Starts, stops or uninstalls the virus scanner. Its driver stays loaded until it is uninstalled and Windows restarts (K-2). */
export const controlVirusScanner: CommandSpec<ControlVirusScanner> = {
  type: 'controlVirusScanner',
  schema: () => z.strictObject({ node: z.string(), action: z.enum(['start', 'stop', 'uninstall']) }),
  prompt: 'net stop VirusScanner',
  query(world, { node, action }) {
    const result = runChecks([
      () => checkNodeRunning(world, node),
      () =>
        rejectIf(
          (getNodeByName(world, node).virusScanner ?? 'uninstalled') === 'uninstalled',
          'scanner.notInstalled',
          { node },
        ),
    ]);
    if (!result.ok || action !== 'uninstall') return result;
    return { ...result, warnings: [{ reason: 'software.restartRequired', params: { node } }] };
  },
  execute(tx, { node, action }) {
    const { id, name, virusScanner } = getNodeByName(tx.world, node);
    if (virusScanner === scannerStates[action]) return;
    tx.patch('node', id, { virusScanner: scannerStates[action] });
    tx.emit(scannerEvents[action], id, { node: name });
  },
};

export interface DisableOffloading {
  readonly type: 'disableOffloading';
  readonly node: string;
}

/** Turns off TCP Chimney, receive-side scaling and NetDMA from the next restart on (K-47). */
export const disableOffloading: CommandSpec<DisableOffloading> = {
  type: 'disableOffloading',
  schema: () => z.strictObject({ node: z.string() }),
  prompt: 'netsh int ip set chimney disabled',
  query(world, { node }) {
    const result = runChecks([() => checkNodeRunning(world, node)]);
    if (!result.ok || getNodeByName(world, node).offloading === 'off') return result;
    return { ...result, warnings: [{ reason: 'software.restartRequired', params: { node } }] };
  },
  execute(tx, { node }) {
    const { id, name, offloading } = getNodeByName(tx.world, node);
    if (offloading !== undefined) return;
    tx.patch('node', id, { offloading: 'offAfterRestart' });
    tx.emit('offloading.disabled', id, { node: name });
  },
};
