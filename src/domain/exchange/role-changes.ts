import { minutes } from '#kernel';
import type { EvsId } from '../core/ids.ts';
import { findEvsByName, findNodeByName, sameName } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import type { RoleHolder, ServerRole } from '../windows/directory-roles.ts';
import { startJob } from '../windows/jobs.ts';
import type { JobOf } from '../windows/world.ts';
import { hasServerRole, isRoutingGroupRole, publicStoreOf } from './server-roles.ts';
import { getDismountReason } from './stores.ts';
import type { ExchangeVirtualServer } from './world.ts';

/** The time in ms to copy public folder content to another server and remove it from the source [SIM]. */
export const moveReplicasMs: number = minutes(20);

/** The parameters of Move All Replicas. */
interface ReplicaMove {
  readonly node: string;
  readonly server: string;
  readonly toServer: string;
}

/** Records the new holder of a role in Active Directory (E-68). */
export function assignServerRole(tx: Tx, role: ServerRole, evs: ExchangeVirtualServer): void {
  const isSame = (entry: RoleHolder): boolean =>
    entry.role === role &&
    (!isRoutingGroupRole(role) || sameName(entry.routingGroup ?? '', evs.routingGroup));
  const others = (tx.world.directory.serverRoles ?? []).filter((entry) => !isSame(entry));
  const scope = isRoutingGroupRole(role) ? { routingGroup: evs.routingGroup } : {};
  tx.setDirectory({ ...tx.world.directory, serverRoles: [...others, { role, server: evs.id, ...scope }] });
}

/** Clears a removed server's role assignments. Each role reverts to the first eligible server. */
export function clearServerRoles(tx: Tx, server: EvsId): void {
  const { serverRoles, ...rest } = tx.world.directory;
  if (serverRoles === undefined) return;
  const remaining = serverRoles.filter((entry) => entry.server !== server);
  if (remaining.length < serverRoles.length)
    tx.setDirectory(remaining.length === 0 ? rest : { ...rest, serverRoles: remaining });
}

/** Whether the server has a mounted public folder store, which is required to copy replicas to or from it. */
export function isPublicStoreMounted(world: World, evs: ExchangeVirtualServer): boolean {
  const placed = publicStoreOf(evs);
  return placed !== undefined && getDismountReason(world, evs, placed) === null;
}

/** Starts a job that moves public folder content to another server. */
export function beginMoveReplicas(tx: Tx, replicas: ReplicaMove): void {
  const node = findNodeByName(tx.world, replicas.node);
  if (node === undefined) return;
  const steps = ['replicas.copy', 'replicas.remove'] as const;
  startJob(tx, 'moveReplicas', node.id, moveReplicasMs, steps, { ...replicas });
}

declare module '../windows/world.ts' {
  interface JobPayloads {
    moveReplicas: ReplicaMove;
  }
}

/** Transfers the public folder role to the target server. Returns null or a failure code. */
export function finishMoveReplicas(tx: Tx, job: JobOf<'moveReplicas'>): string | null {
  const { server, toServer } = job.payload;
  const [from, to] = [findEvsByName(tx.world, server), findEvsByName(tx.world, toServer)];
  if (from === undefined || to === undefined) return 'exchange.serverGone';
  if (![from, to].every((evs) => isPublicStoreMounted(tx.world, evs))) return 'exchange.storeUnavailable';
  if (!hasServerRole(tx.world, from, 'publicFolders')) return 'exchange.serverGone';
  assignServerRole(tx, 'publicFolders', to);
  tx.emit('publicFolders.moved', to.id, { server: from.name, toServer: to.name });
  return null;
}
