import type { Command, CommandOf, World } from '#domain';
import { findGroupByName, findResourceByName, quorumResource, resourceState, rows } from '#domain/selectors';

/**
 * Lists the commands that correct a resource which the trainee created with the solution's name, but with
 * another type or in another group. A type cannot be changed, so such a resource is deleted.
 */
export function correctResource(world: World, wanted: CommandOf<'createResource'>): readonly Command[] {
  const { resource, group } = wanted;
  const [actual, target] = [findResourceByName(world, resource), findGroupByName(world, group)];
  if (actual === undefined || target === undefined) return [];
  if (actual.resourceType === wanted.resourceType)
    return actual.group === target.id ? [] : [{ type: 'changeResourceGroup', resource, group }];
  const stop: Command[] =
    resourceState(world, actual.id) === 'Online' ? [{ type: 'offlineResource', resource }] : [];
  return [...stop, { type: 'deleteResource', resource }];
}

/** A failed resource cannot be taken offline, and can be changed or deleted as it is. */
export function stopsFailedResource(world: World, command: Command): boolean {
  const resource =
    command.type === 'offlineResource' ? findResourceByName(world, command.resource) : undefined;
  return resource !== undefined && resourceState(world, resource.id) === 'Failed';
}

/** Returns the disk resource that a solution step selects as the quorum, if the trainee's cluster uses another. */
export function findUnusedQuorumDisk(world: World, command: Command): string | undefined {
  if (command.type !== 'createCluster') return undefined;
  const disk = rows(world, 'resource').find(
    ({ parameters }) =>
      world.entities.disk[parameters.disk ?? 'disk:']?.volume?.letter === command.quorumDisk,
  );
  return disk === quorumResource(world) ? undefined : disk?.name;
}
