import type { NodeId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { getControllerName, listDomainControllers } from '../windows/directory/controllers.ts';
import { isExchangeGroupMember } from '../windows/directory/exchange-groups.ts';
import { grantsExchangeAuditing } from '../windows/directory/group-policy.ts';
import type { DomainController } from '../windows/directory/world.ts';
import { listReachableControllers } from '../windows/network.ts';
import type { ExchangeVirtualServer } from './world.ts';

/** Whether the Exchange servers hold the auditing right on the domain controllers, as `policytest` reports (O-35). */
export function hasExchangeAuditingRight(world: World): boolean {
  const { controllerRights } = world.directory;
  return (
    controllerRights?.manageAuditing?.includes('Exchange Domain Servers') === true ||
    (grantsExchangeAuditing(controllerRights) &&
      isExchangeGroupMember(world, 'Exchange Enterprise Servers', 'Exchange Domain Servers'))
  );
}

/** Lists the domain controllers that respond to a server. One with a manual list ignores all others (O-48). */
export function listRespondingControllers(
  world: World,
  evs: ExchangeVirtualServer | undefined,
  node: NodeId,
): readonly DomainController[] {
  return listReachableControllers(world, node).filter(
    ({ device }) => evs?.directoryServers?.includes(device) ?? true,
  );
}

/** Returns the reason why a server cannot use Active Directory from this node, or null (F-27, O-33, O-48). */
export function findDirectoryProblem(
  world: World,
  evs: ExchangeVirtualServer | undefined,
  node: NodeId,
): 'directoryUnreachable' | 'directoryAccessDenied' | null {
  if (listRespondingControllers(world, evs, node).length === 0) return 'directoryUnreachable';
  return hasExchangeAuditingRight(world) ? null : 'directoryAccessDenied';
}

/** Logs that each domain controller was found unsuitable, and that topology discovery failed (O-33). */
export function reportAccessDenied(
  tx: Tx,
  subject: string,
  names: { readonly resource: string; readonly node: string },
  isStarting: boolean,
): void {
  for (const one of listDomainControllers(tx.world))
    tx.emit(
      'directory.controllerUnsuitable',
      subject,
      { ...names, controller: getControllerName(tx.world, one) },
      'warning',
    );
  tx.emit('directory.accessDenied', subject, { ...names, isStarting }, 'error');
}
