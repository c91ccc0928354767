import { type CheckResult, rejectIf } from '../../core/checks.ts';
import type { World } from '../../core/world.ts';
import { findDiskResource } from '../../windows/storage.ts';
import { findVolumeLock } from '../../windows/volume-locks.ts';
import { findDiskByLetterOrMountPath } from '../../windows/volumes.ts';
import type { ParameterValidationInput } from '../resources/parameter-fields.ts';
import { findDiskProblem } from '../resources/volume-checks.ts';
import type { Resource } from '../world.ts';
import type { ParameterSpecs } from './parameter-spec.ts';
import { clusresLibrary, type ResourceTypeSpec } from './resource-type-spec.ts';

const parameters = { disk: { property: 'Drive', kind: 'disk' } } as const satisfies ParameterSpecs;

function checkParameters(world: World, { parameters, self }: ParameterValidationInput): CheckResult {
  if (parameters.disk === undefined) return null;
  const disk = findDiskByLetterOrMountPath(world, parameters.disk);
  const params = { disk: parameters.disk };
  const user = disk && findDiskResource(world, disk.id);
  return (
    rejectIf(disk === undefined, 'disk.unknown', params) ??
    rejectIf(disk?.dynamic === true, 'disk.dynamic', params) ?? // L-31
    rejectIf(disk?.gpt === true, 'disk.gpt', params) ?? // L-33
    rejectIf(disk?.volume?.fileSystem === 'RAW', 'volume.unreadable', params) ?? // L-56
    rejectIf(user !== undefined && user.id !== self?.id, 'disk.alreadyResource', params)
  );
}

/** The cluster cannot open a volume that `chkdsk /f` or a format operation has locked (H-11). */
function findLockProblem(world: World, { parameters }: Resource): string | null {
  return findVolumeLock(world, parameters.disk) === undefined ? null : 'volumeLocked';
}

export const physicalDiskType: ResourceTypeSpec<typeof parameters> = {
  library: clusresLibrary,
  dependencies: [],
  parameters,
  storedProperties: { SkipChkdsk: false, ConditionalMount: true }, // H-7
  onlineMs: [2_000, 3_000], // F-50
  offlineMs: [500, 1_000],
  quorum: 'disk',
  checkParameters,
  findOnlineProblem: (world, resource, owner) =>
    findDiskProblem(world, resource, owner) ?? findLockProblem(world, resource),
  // Maintenance mode suspends a disk's health checks (C-4), but its reservation is still renewed.
  healthChecks: [
    {
      poll: 'reservation', // Q-14, F-14
      findProblem: (world, resource, owner) =>
        findDiskProblem(world, resource, owner) === null ? null : 'reservationLost',
    },
    {
      poll: 'isAlive',
      findProblem: (world, resource) =>
        resource.maintenance === true ? null : findLockProblem(world, resource),
    },
  ],
};
