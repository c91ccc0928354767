import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { DeviceId, NodeId } from '../../core/ids.ts';
import { rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { listNodesWithDiskMounted } from '../storage.ts';
import { checkNodeRunning, getNodeByName } from './computer-checks.ts';
import {
  checkTargetDiscovered,
  findIscsiTargetState,
  getTargetArrayId,
  setIscsiTargetState,
} from './iscsi-support.ts';

export interface LogOffTarget {
  readonly type: 'logOffTarget';
  readonly node: string;
  readonly target: string;
}

/** Checks that the computer has none of the target's volumes mounted. */
function checkTargetNotInUse(world: World, node: NodeId, array: DeviceId): CheckResult {
  const used = rows(world, 'disk').find(
    (disk) => disk.array === array && listNodesWithDiskMounted(world, disk.id).includes(node),
  );
  return rejectIf(used !== undefined, 'iscsi.inUse', {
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
  query: (world, { node, target }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => checkTargetDiscovered(world, node, target),
      () =>
        rejectIf(findIscsiTargetState(world, node, target)?.loggedOn !== true, 'iscsi.notLoggedOn', {
          node,
          target,
        }),
      () => checkTargetNotInUse(world, getNodeByName(world, node).id, getTargetArrayId(world, target)),
    ]),
  execute(tx, { node, target }) {
    const row = getNodeByName(tx.world, node);
    const state = assertDefined(findIscsiTargetState(tx.world, node, target));
    setIscsiTargetState(tx, row, state.array, state.persistent ? { ...state, loggedOn: false } : null);
    tx.emit('target.loggedOff', row.id, { node: row.name, target: tx.get('device', state.array).name });
  },
};
