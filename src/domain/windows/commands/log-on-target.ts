import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { reachedPortals } from '../iscsi.ts';
import { runningNode, theNode } from './computer-checks.ts';
import { knownTarget, putTarget, targetState, theTarget } from './iscsi-support.ts';

/** If `persistent` is true, the connection is restored when Windows starts. */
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
  place: 'iSCSI Initiator ▸ Available Targets ▸ Log On',
  prompt: 'iscsicli QLoginTarget <target>',
  query: (world, { node, target }) =>
    judge([
      () => runningNode(world, node),
      () => knownTarget(world, node, target),
      () => refuseIf(targetState(world, node, target)?.loggedOn === true, 'iscsi.loggedOn', { node, target }),
      () => {
        const ways = reachedPortals(world, theNode(world, node).id, theTarget(world, target));
        return refuseIf(ways.length === 0, 'iscsi.targetUnreachable', { node, target });
      },
    ]),
  execute(tx, { node, target, persistent }) {
    const row = theNode(tx.world, node);
    const array = theTarget(tx.world, target);
    const before = targetState(tx.world, node, target)?.persistent === true;
    putTarget(tx, row, array, { array, loggedOn: true, persistent: persistent || before });
    tx.emit('target.loggedOn', row.id, { node: row.name, target: tx.get('device', array).name });
  },
};
