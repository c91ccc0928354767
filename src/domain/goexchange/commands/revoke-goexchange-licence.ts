import { judge, nameOnly, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { knownNode, theNode } from '../../windows/commands/computer-checks.ts';
import { putLicence } from '../agent-changes.ts';
import { licenceOf } from '../agents.ts';

export interface RevokeGoExchangeLicence {
  readonly type: 'revokeGoExchangeLicence';
  readonly node: string;
}

/** Revokes the license of a node that has left the cluster, so that another node can use it (GX-51). */
export const revokeGoExchangeLicence: CommandSpec<RevokeGoExchangeLicence> = {
  type: 'revokeGoExchangeLicence',
  schema: () => nameOnly('node'),
  place: 'GOexchange ▸ server ▸ Revoke License',
  query(world, { node }) {
    const licence = () => licenceOf(world, theNode(world, node));
    return judge([
      () => knownNode(world, node),
      () => refuseIf(licence() === undefined, 'goexchange.nothingToRevoke', { node }),
      () => refuseIf(licence()?.runs !== undefined, 'goexchange.singleShotStays'),
      () => refuseIf(theNode(world, node).clusterMember, 'goexchange.notRetired', { node }),
    ]);
  },
  execute(tx, { node }) {
    const { id, name } = theNode(tx.world, node);
    putLicence(tx, id, undefined);
    tx.emit('goexchange.revoked', id, { node: name });
  },
};
