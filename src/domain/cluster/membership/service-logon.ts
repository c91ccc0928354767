import type { NodeId } from '../../core/ids.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { findClusterServiceAccount } from '../../windows/accounts.ts';
import { canReachDomainController } from '../../windows/network.ts';
import { isServiceAccountLocalAdmin, missingClusterServiceRights } from '../../windows/security.ts';
import type { ComputerNode } from '../../windows/world.ts';

/**
 * Whether nodes cannot authenticate to the running cluster, because the account's short password has no LAN
 * Manager hash (K-27). This affects joins and connections by cluster name, but not the first node.
 */
export const isClusterAuthenticationBroken = (world: World): boolean =>
  findClusterServiceAccount(world)?.lacksLmHash === true;

/** Returns the state that prevents the Cluster service account from logging on anywhere (O-26), or null. */
export function findServiceAccountBlock(world: World): 'disabled' | 'locked' | null {
  const account = findClusterServiceAccount(world);
  if (account?.disabled === true) return 'disabled';
  return account?.locked === true ? 'locked' : null;
}

/** Whether the Cluster service's stored password is out of date or must be changed (F-25, L-47). */
export function isServicePasswordRejected(world: World, node: ComputerNode): boolean {
  return node.servicePasswordStale || findClusterServiceAccount(world)?.mustChangePassword === true;
}

/** Whether Windows checks and names the account's rights when the service starts, as it does from SP1 on (V-87). */
const checksRightsAtStart = ({ servicePack }: ComputerNode): boolean => servicePack !== undefined;

/**
 * Lists the missing rights that prevent the service from starting (F-26, L-47, L-48). Before SP1, only Network
 * Name resources need "Act as part of the operating system".
 */
export function missingStartupRights(world: World, node: ComputerNode): readonly string[] {
  const rights = missingClusterServiceRights(world, node).filter(
    (right) => right !== 'actAsSystem' || checksRightsAtStart(node),
  );
  return isServiceAccountLocalAdmin(world, node) ? rights : ['administrator', ...rights];
}

/**
 * Records whether the Cluster service starts with the "Act as part of the operating system" right. Later
 * changes to the right take effect only after a restart (F-26).
 */
export function recordActAsSystemRight(tx: Tx, id: NodeId): void {
  const { actsAsSystem, ...node } = tx.get('node', id);
  const lacks = missingClusterServiceRights(tx.world, node).includes('actAsSystem');
  if (lacks === (actsAsSystem === false)) return;
  tx.put('node', id, lacks ? { ...node, actsAsSystem: false } : node);
}

/** Logs why the Cluster service could not log on (V-50, V-53, O-26). */
export function reportLogonFailure(tx: Tx, row: ComputerNode): void {
  const { world } = tx;
  const names = { node: row.name, account: world.cluster?.serviceAccount ?? '' };
  const isAnswered = canReachDomainController(world, row.id);
  const state = findServiceAccountBlock(world);
  const wrongPassword = isServicePasswordRejected(world, row);
  const missing = missingStartupRights(world, row);
  if (isAnswered && state !== null) tx.emit('service.accountBlocked', row.id, { ...names, state }, 'error');
  else if (isAnswered && !wrongPassword && missing.length > 0)
    tx.emit(
      'service.rightsMissing',
      row.id,
      { ...names, rights: missing.join(','), ...(checksRightsAtStart(row) ? { namesRights: true } : {}) },
      'error',
    );
  else tx.emit('service.logonFailed', row.id, { node: row.name, wrongPassword }, 'error');
}
