import { isInformationStore, isSystemAttendant } from '../cluster/resource-types/exchange-type-names.ts';
import { listGroupResources } from '../cluster/resources/resources.ts';
import type { Resource } from '../cluster/world.ts';
import type { NodeId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { findEvsInGroup } from './exchange-resources.ts';
import { canRunExchangeVersion, compareExchangeVersions } from './versions.ts';
import type { ExchangeVirtualServer } from './world.ts';

/**
 * Returns a failure code if the node's program files cannot run the EVS, or null otherwise (E-77, Y-18, Y-19,
 * Y-23).
 */
export function findExchangeVersionMismatch(world: World, resource: Resource, owner: NodeId): string | null {
  const node = world.entities.node[owner];
  const evs = findEvsInGroup(world, { id: resource.group });
  if (evs === undefined || node?.exchange == null || canRunExchangeVersion(node, evs)) return null;
  if (node.exchange.partlyUpdated === true) return 'exchangePartlyUpdated';
  return compareExchangeVersions(evs, node.exchange) < 0 ? 'evsNotUpgraded' : 'exchangeOlder';
}

/** In Exchange 2003, protocol resources depend on the System Attendant (E-16 to E-19, Z-7). */
function rewireProtocols(tx: Tx, resources: readonly Resource[]): void {
  const [store, attendant] = [resources.find(isInformationStore), resources.find(isSystemAttendant)];
  if (store === undefined || attendant === undefined) return;
  for (const { id, dependsOn, resourceType } of resources) {
    if (!dependsOn.includes(store.id) || !isProtocol(resourceType)) continue;
    const others = dependsOn.filter((other) => other !== store.id && other !== attendant.id);
    tx.patch('resource', id, { dependsOn: [attendant.id, ...others] });
  }
}

/** Upgrades an EVS to the Exchange version of the node that owns it (E-77, Y-11). */
export function upgradeEvs(tx: Tx, { version, ...evs }: ExchangeVirtualServer): void {
  const group = tx.get('group', evs.group);
  const { name: node, exchange } = tx.get('node', group.owner);
  const pack = exchange?.servicePack;
  tx.put('evs', evs.id, pack === undefined ? evs : { ...evs, servicePack: pack });
  if (version === '2000') {
    rewireProtocols(tx, listGroupResources(tx.world, group));
    tx.emit('evs.upgraded', evs.id, { evs: evs.name, group: group.name });
  }
  if (pack !== undefined) tx.emit('evs.servicePackApplied', evs.id, { evs: evs.name, node, pack });
}

function isProtocol(resourceType: string): boolean {
  return /^Microsoft Exchange (SMTP|HTTP|POP3|IMAP4) /.test(resourceType);
}
