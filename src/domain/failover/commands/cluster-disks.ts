import { listDependencyTree } from '../../cluster/commands/change-resource-group.ts';
import { checkResourceExists } from '../../cluster/commands/cluster-checks.ts';
import { getDynamicQuorum } from '../../cluster/dynamic-quorum/state.ts';
import { isGroupBusy } from '../../cluster/states.ts';
import type { Group, Resource } from '../../cluster/world.ts';
import { resourceChartId } from '../../core/charts.ts';
import { assertDefined, type CheckResult, rejectIf } from '../../core/checks.ts';
import { findResourceByName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';

/** The smallest disk that can be a witness (WS-28). */
export const MIN_WITNESS_DISK_MB = 512;

export const getStorageGroup = (world: World): Group =>
  assertDefined(world.entities.group[getDynamicQuorum(world).storageGroup]);

export const checkGroupIdle = (world: World, { id, name }: Group): CheckResult =>
  rejectIf(isGroupBusy(world, id), 'group.busy', { group: name });

/** Requires a disk resource that no role or witness uses. */
export function checkDiskAvailable(world: World, resource: string): CheckResult {
  const row = findResourceByName(world, resource);
  const storage = getStorageGroup(world);
  const isAvailable = row?.resourceType === 'Physical Disk' && row.group === storage.id;
  return (
    checkResourceExists(world, resource) ??
    rejectIf(!isAvailable, 'disk.notAvailable', { resource }) ??
    checkGroupIdle(world, storage)
  );
}

/** Requires an available disk that can change groups alone, because a dependency cannot cross groups. */
export function checkDiskUnused(world: World, resource: string): CheckResult {
  const id = findResourceByName(world, resource)?.id;
  const isLinked = id !== undefined && listDependencyTree(world, id).length > 1;
  return checkDiskAvailable(world, resource) ?? rejectIf(isLinked, 'disk.hasDependencies', { resource });
}

/** Puts a disk resource into another group. If that group has a different owner, the disk is remounted there. */
export function reassignDisk(tx: Tx, { id, group }: Resource, target: Group): void {
  if (tx.get('group', group).owner !== target.owner) tx.ask(resourceChartId(id), { type: 'LOST' });
  tx.patch('resource', id, { group: target.id, wantOnline: true });
  tx.ask(resourceChartId(id), { type: 'ONLINE' });
}
