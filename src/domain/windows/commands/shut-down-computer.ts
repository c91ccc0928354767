import { computerChartId } from '../../core/charts.ts';
import { runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { CommandResult, Reason } from '../../core/reasons.ts';
import { findNodeByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { runningJobs } from '../computers.ts';
import { checkNodeRunning, getNodeByName } from './computer-checks.ts';

export interface ShutDownComputer {
  readonly type: 'shutDownComputer';
  readonly node: string;
}

/** Checks that Windows can be shut down, and warns if that would abort a running job. */
export function validateShutdown(world: World, name: string, durationMs: number): CommandResult {
  const result = runChecks([() => checkNodeRunning(world, name)]);
  const node = findNodeByName(world, name);
  if (!result.ok || node === undefined) return result;
  const busy = runningJobs(world, node).length > 0;
  const warnings: readonly Reason[] = busy ? [{ reason: 'job.running', params: { node: name } }] : [];
  return { ok: true, warnings, simSeconds: durationMs / 1000 };
}

/** Shuts down Windows cleanly and powers off the server. */
export const shutDownComputer: CommandSpec<ShutDownComputer> = {
  type: 'shutDownComputer',
  schema: () => singleNameCommandSchema('node'),
  prompt: 'shutdown /s /m \\\\<node>',
  query: (world, { node }) => validateShutdown(world, node, world.timing.shutdownMs),
  execute: (tx, { node }) => tx.ask(computerChartId(getNodeByName(tx.world, node).id), { type: 'SHUT_DOWN' }),
};
