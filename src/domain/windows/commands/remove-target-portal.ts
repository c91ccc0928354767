import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { initiatorOf } from '../iscsi.ts';
import { checkNodeRunning, getNodeByName } from './computer-checks.ts';

export interface RemoveTargetPortal {
  readonly type: 'removeTargetPortal';
  readonly node: string;
  readonly address: string;
}

/** Removes a target portal from the iSCSI initiator. Active connections are unaffected (T-18). */
export const removeTargetPortal: CommandSpec<RemoveTargetPortal> = {
  type: 'removeTargetPortal',
  schema: () => z.strictObject({ node: z.string().check(z.minLength(1)), address: z.string() }),
  prompt: 'iscsicli RemoveTargetPortal <address> 3260',
  query: (world, { node, address }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () =>
        rejectIf(!initiatorOf(getNodeByName(world, node)).portals.includes(address), 'iscsi.portalUnknown', {
          node,
          address,
        }),
    ]),
  execute(tx, { node, address }) {
    const row = getNodeByName(tx.world, node);
    const iscsi = initiatorOf(row);
    const portals = iscsi.portals.filter((portal) => portal !== address);
    tx.patch('node', row.id, { iscsi: { ...iscsi, portals } });
    tx.emit('portal.removed', row.id, { node: row.name, address });
  },
};
