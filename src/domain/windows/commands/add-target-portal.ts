import { z } from 'zod/mini';
import { isValidUnicastAddress } from '../../core/addresses.ts';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { allPortals, initiatorOf, listReachableArrayPortals } from '../iscsi.ts';
import { checkNodeRunning, getNodeByName } from './computer-checks.ts';

/** The command to add an iSCSI target portal. `address` belongs to a storage array's iSCSI port (T-18). */
export interface AddTargetPortal {
  readonly type: 'addTargetPortal';
  readonly node: string;
  readonly address: string;
}

/** Checks that the computer can reach the portal, because the initiator runs discovery immediately. */
function checkPortalReachable(world: World, node: string, address: string): CheckResult {
  const { id } = getNodeByName(world, node);
  const isReachable = allPortals(world).some(
    (portal) =>
      portal.address === address &&
      listReachableArrayPortals(world, id, portal.array).some(({ port }) => port === portal.port),
  );
  return rejectIf(!isReachable, 'iscsi.portalUnreachable', { node, address });
}

/** Adds a target portal to a computer's iSCSI initiator, which then discovers the storage array (T-18). */
export const addTargetPortal: CommandSpec<AddTargetPortal> = {
  type: 'addTargetPortal',
  schema: () => z.strictObject({ node: z.string().check(z.minLength(1)), address: z.string() }),
  prompt: 'iscsicli QAddTargetPortal <address>',
  query: (world, { node, address }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => rejectIf(!isValidUnicastAddress(address), 'address.invalid', { address }),
      () =>
        rejectIf(initiatorOf(getNodeByName(world, node)).portals.includes(address), 'iscsi.portalKnown', {
          node,
          address,
        }),
      () => checkPortalReachable(world, node, address),
    ]),
  execute(tx, { node, address }) {
    const row = getNodeByName(tx.world, node);
    const iscsi = initiatorOf(row);
    tx.patch('node', row.id, { iscsi: { ...iscsi, portals: [...iscsi.portals, address] } });
    tx.emit('portal.added', row.id, { node: row.name, address });
  },
};
