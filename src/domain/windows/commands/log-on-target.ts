import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { listReachableArrayPortals } from '../iscsi.ts';
import { checkNodeRunning, getNodeByName } from './computer-checks.ts';
import {
  checkTargetDiscovered,
  findIscsiTargetState,
  getTargetArrayId,
  setIscsiTargetState,
} from './iscsi-support.ts';

/** The command to log on to an iSCSI target. A `persistent` connection is restored when Windows starts. */
export interface LogOnTarget {
  readonly type: 'logOnTarget';
  readonly node: string;
  readonly target: string;
  readonly persistent: boolean;
}

/**
 * Logs the iSCSI initiator on to a target, which makes its disks visible. The connection lasts until the next
 * restart unless it is persistent (T-18).
 */
export const logOnTarget: CommandSpec<LogOnTarget> = {
  type: 'logOnTarget',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      target: z.string().check(z.minLength(1)),
      persistent: z.boolean(),
    }),
  prompt: 'iscsicli QLoginTarget <target>',
  query: (world, { node, target }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => checkTargetDiscovered(world, node, target),
      () =>
        rejectIf(findIscsiTargetState(world, node, target)?.loggedOn === true, 'iscsi.loggedOn', {
          node,
          target,
        }),
      () => {
        const portals = listReachableArrayPortals(
          world,
          getNodeByName(world, node).id,
          getTargetArrayId(world, target),
        );
        return rejectIf(portals.length === 0, 'iscsi.targetUnreachable', { node, target });
      },
    ]),
  execute(tx, { node, target, persistent }) {
    const row = getNodeByName(tx.world, node);
    const array = getTargetArrayId(tx.world, target);
    const wasPersistent = findIscsiTargetState(tx.world, node, target)?.persistent === true;
    setIscsiTargetState(tx, row, array, { array, loggedOn: true, persistent: persistent || wasPersistent });
    tx.emit('target.loggedOn', row.id, { node: row.name, target: tx.get('device', array).name });
  },
};
