import { isInformationStore } from '../cluster/resource-types/exchange-type-names.ts';
import { resourceState } from '../cluster/states.ts';
import type { Group, Resource } from '../cluster/world.ts';
import type { NodeId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { findEvsInGroup, findInformationStore } from './exchange-resources.ts';
import { keepStoresWithMissingPathsDismounted } from './store-paths.ts';
import { MAX_STORAGE_GROUPS } from './stores.ts';
import type { ExchangeVirtualServer } from './world.ts';

/**
 * Mounts the storage groups when an Information Store comes online. Groups that exceed the node's limit stay
 * dismounted (L-6, V-76), as do stores that have an unresolved path.
 */
export function mountStorageGroups(tx: Tx, resource: Resource, group: Group): void {
  const evs = findEvsInGroup(tx.world, group);
  if (!isInformationStore(resource) || evs === undefined) return;
  keepStoresWithMissingPathsDismounted(tx, evs);
  mountUpToLimit(tx, group, tx.get('evs', evs.id));
}

function mountUpToLimit(tx: Tx, group: Group, evs: ExchangeVirtualServer): void {
  const allowed = Math.max(0, MAX_STORAGE_GROUPS - countMountedByOthers(tx.world, evs, group.owner));
  // Fragmented memory has no room for the last storage group (F2-31).
  const isFragmented = isMemoryFragmented(tx.world, evs);
  const capacity = isFragmented ? Math.min(allowed, evs.storageGroups.length - 1) : allowed;
  const isSame = evs.storageGroups.every(({ surplus }, index) => (surplus === true) === index >= capacity);
  if (!isSame) {
    tx.patch('evs', evs.id, {
      storageGroups: evs.storageGroups.map(({ surplus: _surplus, ...one }, index) =>
        index < capacity ? one : { ...one, surplus: true },
      ),
    });
  }
  const surplusGroups = Math.max(0, evs.storageGroups.length - capacity);
  if (surplusGroups === 0) return;
  const node = tx.world.entities.node[group.owner]?.name ?? '';
  if (capacity < allowed)
    tx.emit('store.outOfMemory', evs.id, { evs: evs.name, group: group.name, node }, 'error');
  else tx.emit('exchange.groupsNotMounted', evs.id, { evs: evs.name, node, groups: surplusGroups }, 'error');
}

/** Whether the store's virtual memory on the EVS's current node is fragmented (F2-31). */
export const isMemoryFragmented = ({ entities }: World, evs: ExchangeVirtualServer): boolean =>
  entities.node[entities.group[evs.group]?.owner ?? 'node:']?.memoryFragmented === true;

/** Whether the node that owns the EVS can mount another storage group (L-5). */
export function canMountAnotherStorageGroup(world: World, evs: ExchangeVirtualServer): boolean {
  const owner = world.entities.group[evs.group]?.owner;
  const own = evs.storageGroups.filter(({ surplus }) => surplus !== true).length;
  return owner !== undefined && own + countMountedByOthers(world, evs, owner) < MAX_STORAGE_GROUPS;
}

/** Counts the storage groups that other EVSs have mounted on the node. */
function countMountedByOthers(world: World, evs: ExchangeVirtualServer, owner: NodeId): number {
  const isHere = (other: ExchangeVirtualServer): boolean => {
    const store = findInformationStore(world, other);
    if (store === undefined || world.entities.group[other.group]?.owner !== owner) return false;
    return resourceState(world, store.id) === 'Online';
  };
  return rows(world, 'evs')
    .filter((other) => other.id !== evs.id && isHere(other))
    .flatMap((other) => other.storageGroups)
    .filter(({ surplus }) => surplus !== true).length;
}
