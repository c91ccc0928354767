import { isAddressReachableByUsers, isNodeOperational } from '../cluster/connectivity.ts';
import { INFORMATION_STORE_TYPE, isInformationStore } from '../cluster/resource-types/exchange-type-names.ts';
import { listDirectDependents, listGroupResources } from '../cluster/resources/resources.ts';
import { resourceState } from '../cluster/states.ts';
import type { Resource } from '../cluster/world.ts';
import type { EvsId } from '../core/ids.ts';
import { memoizeByIdentity } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { isSignatureRecognized } from '../hardware/disk-signatures.ts';
import { findDiskContainingPath } from '../windows/volumes.ts';
import { isKeptDismounted } from './databases/store-state.ts';
import type { ExchangeVirtualServer } from './world.ts';

/** The resource types that must be online for users to access their mailboxes (E-22, impact 1). */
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
  if (needed.some((one) => resourceState(world, one.id) !== 'Online' && !isUnusedDisk(world, row, one)))
    return 'down';
  return needed.some((resource) => isAddressReachableByUsers(world, resource, group.owner)) ? 'up' : 'down';
}
