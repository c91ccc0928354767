import type { World } from '../../core/world.ts';
import type { Disk } from '../../hardware/world.ts';
import { findDiskResource } from '../../windows/storage.ts';
import { resourceState } from '../states.ts';

/** The reason that a volume mount point is not valid in the cluster (L-15). */
export type MountPointProblem = 'hostNotClustered' | 'otherGroup' | 'noDependency' | 'hostOffline';

/**
 * Checks that the host disk is an online cluster disk in the same group, and that the mounted disk depends on
 * it (L-15). Returns null if the mount point is valid or there is none.
 */
export function findMountPointProblem(world: World, disk: Disk): MountPointProblem | null {
  const mount = disk.volume?.mountedAt;
  const own = findDiskResource(world, disk.id);
  if (mount === undefined || own === undefined) return null;
  const host = findDiskResource(world, mount.disk);
  if (host === undefined) return 'hostNotClustered';
  if (host.group !== own.group) return 'otherGroup';
  if (resourceState(world, host.id) !== 'Online') return 'hostOffline';
  return own.dependsOn.includes(host.id) ? null : 'noDependency';
}
