import { z } from 'zod/mini';
import { judge, must, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { DeviceId, NodeId } from '../../core/ids.ts';
import { rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { diskHolders } from '../storage.ts';
import { runningNode, theNode } from './computer-checks.ts';
import { knownTarget, putTarget, targetState, theTarget } from './iscsi-support.ts';

export interface LogOffTarget {
  readonly type: 'logOffTarget';
  readonly node: string;
  readonly target: string;
}

/** Checks that the computer has none of the target's volumes mounted. */
function nothingInUse(world: World, node: NodeId, array: DeviceId): Refusal {
  const used = rows(world, 'disk').find(
    (disk) => disk.array === array && diskHolders(world, disk.id).includes(node),
  );
  return refuseIf(used !== undefined, 'iscsi.inUse', {
    node: world.entities.node[node]?.name ?? '',
    disk: used?.number ?? 0,
  });
}

/** Logs the iSCSI initiator off from a target. A persistent target reconnects at the next boot (T-18). */
export const logOffTarget: CommandSpec<LogOffTarget> = {
  type: 'logOffTarget',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      target: z.string().check(z.minLength(1)),
    }),
  place: 'iSCSI Initiator ▸ Available Targets ▸ Log Off',
  query: (world, { node, target }) =>
    judge([
      () => runningNode(world, node),
      () => knownTarget(world, node, target),
      () =>
        refuseIf(targetState(world, node, target)?.loggedOn !== true, 'iscsi.notLoggedOn', { node, target }),
      () => nothingInUse(world, theNode(world, node).id, theTarget(world, target)),
    ]),
  execute(tx, { node, target }) {
    const row = theNode(tx.world, node);
    const state = must(targetState(tx.world, node, target));
    putTarget(tx, row, state.array, state.persistent ? { ...state, loggedOn: false } : null);
    tx.emit('target.loggedOff', row.id, { node: row.name, target: tx.get('device', state.array).name });
  },
};
