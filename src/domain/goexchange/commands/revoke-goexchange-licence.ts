import { rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { checkNodeExists, getNodeByName } from '../../windows/commands/computer-checks.ts';
import { setNodeLicense } from '../agent-changes.ts';
import { findNodeLicense } from '../agents.ts';

export interface RevokeGoExchangeLicence {
  readonly type: 'revokeGoExchangeLicence';
  readonly node: string;
}

/** Revokes the license of a node that has left the cluster, so that another node can use it (GX-51). */
export const revokeGoExchangeLicence: CommandSpec<RevokeGoExchangeLicence> = {
  type: 'revokeGoExchangeLicence',
  schema: () => singleNameCommandSchema('node'),
  query(world, { node }) {
    const license = () => findNodeLicense(world, getNodeByName(world, node));
    return runChecks([
      () => checkNodeExists(world, node),
      () => rejectIf(license() === undefined, 'goexchange.nothingToRevoke', { node }),
      () => rejectIf(license()?.runs !== undefined, 'goexchange.singleShotStays'),
      () => rejectIf(getNodeByName(world, node).clusterMember, 'goexchange.notRetired', { node }),
    ]);
  },
  execute(tx, { node }) {
    const { id, name } = getNodeByName(tx.world, node);
    setNodeLicense(tx, id, undefined);
    tx.emit('goexchange.revoked', id, { node: name });
  },
};
