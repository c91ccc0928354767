import { quorumResource } from '../../cluster/members.ts';
import { resourcesOf } from '../../cluster/resources/resources.ts';
import type { Group, Resource } from '../../cluster/world.ts';
import type { DiskId } from '../../core/ids.ts';
import type { World } from '../../core/world.ts';
import { servingEvss } from '../../exchange/service.ts';

/** Lists the cluster groups of the EVSs that have entered service and have users. */
export function guardedGroups(world: World): readonly Group[] {
  return servingEvss(world)
    .filter(({ users }) => users > 0)
    .flatMap(({ group }) => world.entities.group[group] ?? []);
}

/** Lists all resources in the critical groups. */
export function guardedResources(world: World): readonly Resource[] {
  return guardedGroups(world).flatMap((group) => resourcesOf(world, group));
}

/** Lists the disks in the critical groups, and the quorum disk. */
export function guardedDisks(world: World): readonly DiskId[] {
  const quorum = quorumResource(world);
  const all = [...guardedResources(world), ...(quorum === undefined ? [] : [quorum])];
  return all.flatMap(({ parameters }) => parameters.disk ?? []);
}
