import type { ResourceTypeName, World } from '#domain';
import {
  isExchangeResourceType,
  listAvailableResourceTypes,
  listRegisteredResourceTypes,
  type RegisteredResourceType,
} from '#domain/selectors';

/** Lists the available Windows resource types and then the Exchange types, each in alphabetical order. */
export function listBuiltInResourceTypes(world: World): readonly ResourceTypeName[] {
  return listAvailableResourceTypes(world).toSorted(
    (a, b) =>
      Number(isExchangeResourceType(a)) - Number(isExchangeResourceType(b)) || a.localeCompare(b, 'en'),
  );
}

/** Lists the contents of the Resource Types folder: built-in types in wizard order, then custom types. */
export function listAllResourceTypes(world: World): readonly RegisteredResourceType[] {
  const all = listRegisteredResourceTypes(world);
  const builtIn = listBuiltInResourceTypes(world).flatMap(
    (name) => all.find((type) => type.name === name) ?? [],
  );
  return [...builtIn, ...all.filter(({ isBuiltIn }) => !isBuiltIn)];
}
