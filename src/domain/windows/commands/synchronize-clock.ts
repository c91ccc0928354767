import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { setClockOffset } from '../clock-changes.ts';
import { canReachDomainController } from '../network.ts';
import { checkNodeRunning, getNodeByName } from './computer-checks.ts';

export interface SynchronizeClock {
  readonly type: 'synchronizeClock';
  readonly node: string;
  readonly source: 'domain' | 'controller';
}

/**
 * Synchronizes the clock with the domain controller, which is the PDC emulator (F-31). The `domain` source
 * uses the Windows Time service and requires domain membership. The `controller` source contacts the server
 * by name and also works in a workgroup.
 */
export const synchronizeClock: CommandSpec<SynchronizeClock> = {
  type: 'synchronizeClock',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      source: z.enum(['domain', 'controller']),
    }),
  prompt: 'w32tm /resync; net time \\\\<controller> /set',
  query: (world, { node, source }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () =>
        rejectIf(source === 'domain' && getNodeByName(world, node).domain === null, 'node.notInDomain', {
          node,
        }),
      () =>
        rejectIf(!canReachDomainController(world, getNodeByName(world, node).id), 'directory.unreachable'),
    ]),
  execute: (tx, { node }) => setClockOffset(tx, getNodeByName(tx.world, node).id, 0),
};
