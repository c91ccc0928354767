import type { Constraint, Predicate, World } from '#domain';
import { findEvsByName, findGroupByName, findResourceByName } from '#domain/selectors';

/** Returns the group, resource or address that a constraint names, if the world does not contain it. */
export function findUnknownConstraintName(world: World, constraint: Constraint): string | null {
  if (constraint.kind !== 'keepAddress') return listUnknownConditionNames(world, constraint)[0] ?? null;
  const resource = findResourceByName(world, constraint.resource);
  if (resource === undefined) return constraint.resource;
  return resource.parameters.address === constraint.address ? null : constraint.address;
}

/** Lists the groups and the virtual server that a condition names and the world does not contain. */
export function listUnknownConditionNames(world: World, need: Predicate | Constraint): readonly string[] {
  const groups = 'groups' in need ? need.groups : 'group' in need ? [need.group] : [];
  const servers = 'evs' in need && need.kind !== 'evsRemoved' ? [need.evs] : [];
  return [
    ...groups.filter((name) => findGroupByName(world, name) === undefined),
    ...servers.filter((name) => findEvsByName(world, name) === undefined),
  ];
}

/** Whether the fault that a condition waits to see repaired has occurred. */
export const wasInjected = (
  { events }: World,
  need: { readonly faultKind: string; readonly target: string },
): boolean =>
  events.some(
    ({ type, data }) =>
      type === 'fault.struck' && data.faultKind === need.faultKind && data.hit === need.target,
  );
