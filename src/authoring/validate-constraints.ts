import { type Constraint, findGroupByName, findResourceByName, type World } from '#domain';

/** Returns the group, resource or address that a constraint names, if the world does not contain it. */
export function findUnknownConstraintName(world: World, constraint: Constraint): string | null {
  if (constraint.kind === 'noFailback')
    return findGroupByName(world, constraint.group) === undefined ? constraint.group : null;
  if (constraint.kind !== 'keepAddress') return null;
  const resource = findResourceByName(world, constraint.resource);
  if (resource === undefined) return constraint.resource;
  return resource.parameters.address === constraint.address ? null : constraint.address;
}
