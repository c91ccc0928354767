import type { World } from '../../core/world.ts';
import type { Disk } from '../../hardware/world.ts';
import { diskResource } from '../../windows/storage.ts';
import { resourceState } from '../states.ts';

/** What keeps the cluster from offering the volume in its folder (L-15). */
export type MountProblem = 'hostNotClustered' | 'otherGroup' | 'noDependency' | 'hostOffline';

/** L-15: host and mounted disk are disks of the cluster, in one group, and the mounted one depends on its host. Null = in order, or not mounted. */
export function mountProblem(world: World, disk: Disk): MountProblem | null {
  const mount = disk.volume?.mountedAt;
  const own = diskResource(world, disk.id);
  if (mount === undefined || own === undefined) return null;
  const host = diskResource(world, mount.disk);
  if (host === undefined) return 'hostNotClustered';
  if (host.group !== own.group) return 'otherGroup';
  if (resourceState(world, host.id) !== 'Online') return 'hostOffline';
  return own.dependsOn.includes(host.id) ? null : 'noDependency';
}
