import { type CheckResult, rejectIf } from '../../core/checks.ts';
import { findDiskByLetter } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import type { Disk } from '../../hardware/world.ts';
import { findDiskContainingPath } from '../../windows/volumes.ts';
import { findMountPointProblem } from '../resources/mount-points.ts';
import type { ParameterValidationInput } from '../resources/parameter-fields.ts';
import { isFullPath } from '../resources/paths.ts';
import { listGroupResources } from '../resources/resources.ts';
import { resourceState } from '../states.ts';
import type { ResourceTypeName } from '../world.ts';

/** A new System Attendant must depend on every disk in its group (E-11). */
function checkDiskDependencies(world: World, { group, dependsOn }: ParameterValidationInput): CheckResult {
  const disk = listGroupResources(world, group).find(
    (row) => row.resourceType === 'Physical Disk' && !dependsOn.includes(row),
  );
  return rejectIf(disk !== undefined, 'resource.dependencyMissing', { resourceType: disk?.name ?? '' });
}

/** The name and disks of a new System Attendant must be online (E-29). */
function checkDependenciesOnline(world: World, { dependsOn }: ParameterValidationInput): CheckResult {
  const hasOffline = (type: ResourceTypeName): boolean =>
    dependsOn.some((row) => row.resourceType === type && resourceState(world, row.id) !== 'Online');
  return (
    rejectIf(hasOffline('Network Name'), 'exchange.nameNotOnline') ??
    rejectIf(hasOffline('Physical Disk'), 'exchange.diskNotOnline')
  );
}

/** Whether the path reaches the disk through a mount point instead of its drive letter. */
const usesMountPoint = (world: World, path: string, disk: Disk): boolean =>
  disk.volume?.mountedAt !== undefined && findDiskByLetter(world, path.slice(0, 1))?.id !== disk.id;

function checkDataDirectory(world: World, { parameters, dependsOn }: ParameterValidationInput): CheckResult {
  const path = parameters.dataDirectory ?? '';
  const disk = findDiskContainingPath(world, path);
  const isShared = disk !== undefined && dependsOn.some((row) => row.parameters.disk === disk.id);
  const hasInvalidMountPoint =
    disk !== undefined && usesMountPoint(world, path, disk) && findMountPointProblem(world, disk) !== null;
  return (
    rejectIf(!isFullPath(path), 'exchange.dataDirectoryInvalid', { path }) ??
    rejectIf(!isShared, 'exchange.dataDirectoryNotShared', { path }) ?? // E-32
    rejectIf(hasInvalidMountPoint, 'exchange.mountPointInvalid', { path }) // L-15
  );
}

/** Validates a new System Attendant, or a change to the parameters of an existing one. */
export function checkSystemAttendant(world: World, input: ParameterValidationInput): CheckResult {
  const { administrativeGroup = '', routingGroup = '' } = input.parameters;
  const { administrativeGroups, routingGroups } = world.directory;
  const owner = world.entities.node[input.group.owner];
  const isNew = input.self === null;
  return (
    (isNew ? checkDiskDependencies(world, input) : null) ??
    rejectIf(owner?.exchange == null, 'exchange.notInstalled', { node: owner?.name ?? '' }) ??
    (isNew ? checkDependenciesOnline(world, input) : null) ??
    rejectIf(!administrativeGroups.includes(administrativeGroup), 'exchange.adminGroupUnknown', {
      name: administrativeGroup,
    }) ??
    rejectIf(!routingGroups.includes(routingGroup), 'exchange.routingGroupUnknown', { name: routingGroup }) ??
    checkDataDirectory(world, input)
  );
}
