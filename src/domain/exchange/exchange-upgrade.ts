import { isInformationStore } from '../cluster/resources/resource-types.ts';
import { listGroupResources } from '../cluster/resources/resources.ts';
import type { Resource } from '../cluster/world.ts';
import type { NodeId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { findEvsInGroup } from './exchange-resources.ts';
import type { ExchangeVirtualServer } from './world.ts';

/**
 * Whether the resource belongs to an Exchange 2000 EVS, whose protocol resources depend on the Information
 * Store (Z-7).
 */
export function isExchange2000Resource(world: World, { group }: Pick<Resource, 'group'>): boolean {
  return findEvsInGroup(world, { id: group })?.version === '2000';
}

/**
 * Returns a failure code if the node and the EVS have different Exchange versions, or null otherwise (E-77).
 */
export function findExchangeVersionMismatch(world: World, resource: Resource, owner: NodeId): string | null {
  const node = world.entities.node[owner];
  const evs = findEvsInGroup(world, { id: resource.group });
  if (evs === undefined || node?.exchange == null || evs.version === node.exchange.version) return null;
  return evs.version === '2000' ? 'evsNotUpgraded' : 'exchangeOlder';
}

/**
 * Upgrades an EVS to Exchange 2003. Its protocol resources then depend on the System Attendant instead of the
 * Information Store (E-16 to E-19, Z-7).
 */
export function upgradeEvsTo2003(tx: Tx, evs: ExchangeVirtualServer, attendant: Resource): void {
  const group = tx.get('group', evs.group);
  const { version: _old, ...upgraded } = evs;
  tx.put('evs', evs.id, upgraded);
  const store = listGroupResources(tx.world, group).find(isInformationStore);
  for (const { id, dependsOn, resourceType } of listGroupResources(tx.world, group)) {
    if (store === undefined || !dependsOn.includes(store.id) || !isProtocol(resourceType)) continue;
    const others = dependsOn.filter((other) => other !== store.id && other !== attendant.id);
    tx.patch('resource', id, { dependsOn: [attendant.id, ...others] });
  }
  tx.emit('evs.upgraded', evs.id, { evs: evs.name, group: group.name });
}

function isProtocol(resourceType: string): boolean {
  return /^Microsoft Exchange (SMTP|HTTP|POP3|IMAP4) /.test(resourceType);
}
