import type { NodeId } from '../../core/ids.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { isServiceAccountLocalAdmin, missingClusterServiceRights } from '../../windows/security.ts';
import type { ComputerNode } from '../../windows/world.ts';
import { findClusterServiceAccount } from '../members.ts';

/** Whether the Cluster service's stored password is out of date or must be changed (F-25, L-47). */
export function isServicePasswordRejected(world: World, node: ComputerNode): boolean {
  return node.servicePasswordStale || findClusterServiceAccount(world)?.mustChangePassword === true;
}

/**
 * Lists the missing rights that prevent the service from starting (F-26, L-47, L-48). "Act as part of the
 * operating system" is excluded, because only Network Name resources need it.
 */
export function missingStartupRights(world: World, node: ComputerNode): readonly string[] {
  const rights = missingClusterServiceRights(world, node).filter((right) => right !== 'actAsSystem');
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
