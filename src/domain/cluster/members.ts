import { memoizeByIdentity } from '../core/tables.ts';
import type { Entities, World } from '../core/world.ts';
import { findAccountByName } from '../windows/accounts.ts';
import type { Account, ComputerNode } from '../windows/world.ts';
import type { Resource } from './world.ts';

/** Returns the Cluster service account, or undefined if there is no cluster. */
export function findClusterServiceAccount(world: World): Account | undefined {
  return world.cluster === null ? undefined : findAccountByName(world, world.cluster.serviceAccount);
}

/** Returns the quorum resource, or undefined if there is no cluster. */
export function quorumResource(world: World): Resource | undefined {
  return world.entities.resource[world.cluster?.quorumResource ?? 'res:'];
}

const membersOf = memoizeByIdentity((table: Entities['node']) =>
  (Object.values(table) as ComputerNode[])
    .filter((node) => node.clusterMember && node.nodeNumber !== null)
    .toSorted((a, b) => (a.nodeNumber ?? 0) - (b.nodeNumber ?? 0)),
);

/** Returns all configured cluster nodes, ordered by node ID (N-31, P-13). */
export function listClusterNodes(world: World): readonly ComputerNode[] {
  return membersOf(world.entities.node);
}
