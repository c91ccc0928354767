import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { setClockOf } from '../clock-changes.ts';
import { reachesDirectory } from '../network.ts';
import { runningNode, theNode } from './computer-checks.ts';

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
  place: 'Command Prompt',
  prompt: 'w32tm /resync; net time \\\\<controller> /set',
  query: (world, { node, source }) =>
    judge([
      () => runningNode(world, node),
      () =>
        refuseIf(source === 'domain' && theNode(world, node).domain === null, 'node.notInDomain', { node }),
      () => refuseIf(!reachesDirectory(world, theNode(world, node).id), 'directory.unreachable'),
    ]),
  execute: (tx, { node }) => setClockOf(tx, theNode(tx.world, node).id, 0),
};
