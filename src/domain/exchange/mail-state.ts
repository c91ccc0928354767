import { isAddressReachableByUsers, isNodeOperational } from '../cluster/connectivity.ts';
import { INFORMATION_STORE_TYPE, isInformationStore } from '../cluster/resource-types/exchange-type-names.ts';
import { listDirectDependents, listGroupResources } from '../cluster/resources/resources.ts';
import { resourceState } from '../cluster/states.ts';
import type { Resource } from '../cluster/world.ts';
import type { EvsId } from '../core/ids.ts';
import { memoizeByIdentity, sameName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { isSignatureRecognized } from '../hardware/disk-signatures.ts';
import { findDiskContainingPath } from '../windows/volumes.ts';
import { isKeptDismounted } from './databases/store-state.ts';
import type { ExchangeVirtualServer } from './world.ts';

/** The types of the resources on which users rely to access their mailboxes (E-22, impact 1). */
const requiredResourceTypes: readonly string[] = [
  'IP Address',
  'Network Name',
  'Physical Disk',
  'Microsoft Exchange System Attendant',
  INFORMATION_STORE_TYPE,
];

const selectRequired = memoizeByIdentity((resources: readonly Resource[]) =>
  resources.filter(({ resourceType }) => requiredResourceTypes.includes(resourceType)),
);

/** Whether the resource is a disk without dependents that no mounted store uses (H-32, H-53). */
function isUnusedDisk(
  world: World,
  evs: ExchangeVirtualServer,
  { id, resourceType, parameters }: Resource,
): boolean {
  if (resourceType !== 'Physical Disk' || listDirectDependents(world, id).length > 0) return false;
  const holdsFiles = evs.storageGroups.some(({ logPath, systemPath, stores }) =>
    stores.some(
      (store) =>
        !isKeptDismounted(world, store) &&
        [logPath, systemPath, store.database].some(
          (path) => findDiskContainingPath(world, path)?.id === parameters.disk,
        ),
    ),
  );
  return !holdsFiles || !isSignatureRecognized(world, parameters);
}

/**
 * Whether users can do without a resource that is not online. An address or a second name matters only through its
 * dependents, which are then offline too.
 */
function isDispensable(world: World, evs: ExchangeVirtualServer, resource: Resource): boolean {
  const { resourceType, parameters } = resource;
  if (resourceType === 'Network Name') return !sameName(parameters.networkName ?? '', evs.name);
  return resourceType === 'IP Address' || isUnusedDisk(world, evs, resource);
}

/**
 * Returns `up` if the EVS can serve mailboxes: its node is operational, its required resources are online,
 * its store is responding (F-10), and its address is reachable.
 */
export function mailServiceState(world: World, evs: EvsId): 'up' | 'down' {
  const row = world.entities.evs[evs];
  const group = row === undefined ? undefined : world.entities.group[row.group];
  if (row === undefined || group === undefined || !isNodeOperational(world, group.owner)) return 'down';
  const needed = selectRequired(listGroupResources(world, group));
  const stores = needed.filter(isInformationStore);
  if (stores.length === 0 || stores.some(({ ailment }) => ailment?.kind === 'hung')) return 'down';
  const online = needed.filter(({ id }) => resourceState(world, id) === 'Online');
  if (needed.some((one) => !online.includes(one) && !isDispensable(world, row, one))) return 'down';
  return online.some((resource) => isAddressReachableByUsers(world, resource, group.owner)) ? 'up' : 'down';
}
