import type { NodeId, ResourceId } from '../../core/ids.ts';
import { memoizeByIdentity } from '../../core/tables.ts';
import type { Entities, World } from '../../core/world.ts';
import { listClusterNodes } from '../members.ts';
import type { Group, Resource } from '../world.ts';

const byGroup = memoizeByIdentity((table: Entities['resource']): ReadonlyMap<string, readonly Resource[]> => {
  const found = new Map<string, Resource[]>();
  for (const resource of Object.values(table) as Resource[]) {
    const siblings = found.get(resource.group);
    if (siblings === undefined) found.set(resource.group, [resource]);
    else siblings.push(resource);
  }
  return found;
});

/** Returns a group's resources in creation order. */
export function listGroupResources(world: World, group: Group): readonly Resource[] {
  return byGroup(world.entities.resource).get(group.id) ?? [];
}

const byDependency = memoizeByIdentity(
  (table: Entities['resource']): ReadonlyMap<string, readonly Resource[]> => {
    const found = new Map<string, Resource[]>();
    for (const resource of Object.values(table) as Resource[])
      for (const id of resource.dependsOn) found.set(id, [...(found.get(id) ?? []), resource]);
    return found;
  },
);

/** Returns a resource's direct dependents in creation order. */
export function listDirectDependents(world: World, id: ResourceId): readonly Resource[] {
  return byDependency(world.entities.resource).get(id) ?? [];
}

const commonOwnersOf = memoizeByIdentity((resources: readonly Resource[]) =>
  memoizeByIdentity((nodes: ReturnType<typeof listClusterNodes>): readonly NodeId[] =>
    nodes
      .map(({ id }) => id)
      .filter((id) => resources.every(({ possibleOwners }) => possibleOwners.includes(id))),
  ),
);

/** Returns the nodes that are possible owners of every resource in the group. */
export function listGroupPossibleOwners(world: World, group: Group): readonly NodeId[] {
  return commonOwnersOf(listGroupResources(world, group))(listClusterNodes(world));
}
