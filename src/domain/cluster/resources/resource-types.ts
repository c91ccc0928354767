import { rows, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { listClusterNodes } from '../members.ts';
import {
  builtInResourceTypeNames,
  isBuiltInResourceType,
  resourceTypeSpecs,
} from '../resource-types/resource-type-specs.ts';
import type { ResourceTypeName } from '../world.ts';

/** A resource type that is registered in the cluster database (C-5). */
export interface RegisteredResourceType {
  readonly name: string;
  /** The resource DLL that implements the type. */
  readonly dll: string;
  readonly description: string;
  /** The default LooksAlive polling interval. */
  readonly looksAliveMs: number;
  /** The default IsAlive polling interval. */
  readonly isAliveMs: number;
  /** True for Windows and Exchange types, and false for types that an administrator registered. */
  readonly isBuiltIn: boolean;
  /** The names of the nodes that have the DLL. Exchange DLLs exist only where Exchange is installed. */
  readonly nodes: readonly string[];
}

/** Returns a resource type's default polling intervals. */
export function getTypePollIntervals(
  { cluster, timing }: World,
  type: string,
): { readonly looksAliveMs: number; readonly isAliveMs: number } {
  const entry = cluster?.resourceTypes?.[type];
  return {
    looksAliveMs: entry?.looksAliveMs ?? timing.looksAliveMs,
    isAliveMs: entry?.isAliveMs ?? timing.isAliveMs,
  };
}

/** Whether the type is installed with Exchange, instead of being part of Windows. */
export const isExchangeResourceType = (type: ResourceTypeName): boolean =>
  resourceTypeSpecs[type].library.product === 'exchange';

/** Lists the Windows types, followed by the Exchange types if any node has Exchange. */
export function listAvailableResourceTypes(world: World): readonly ResourceTypeName[] {
  const hasExchange = listClusterNodes(world).some(({ exchange }) => exchange !== null);
  return builtInResourceTypeNames.filter((type) => hasExchange || !isExchangeResourceType(type));
}

/** Lists the registered types: the available built-in types, followed by the custom types. */
export function listRegisteredResourceTypes(world: World): readonly RegisteredResourceType[] {
  const builtIn = listAvailableResourceTypes(world);
  const named = Object.entries(world.cluster?.resourceTypes ?? {}).filter(([, { dll }]) => dll !== undefined);
  return [...builtIn, ...named.map(([name]) => name)].map((name) => knownType(world, name));
}

/** Finds a resource type by name, ignoring case. */
export function findResourceTypeByName(world: World, name: string): RegisteredResourceType | undefined {
  return listRegisteredResourceTypes(world).find((type) => sameName(type.name, name));
}

/** Whether the type is limited to one resource per cluster and that resource exists (R-57, E-13). */
export function isResourceTypeAtLimit(world: World, resourceType: ResourceTypeName): boolean {
  const exists = rows(world, 'resource').some((row) => row.resourceType === resourceType);
  return resourceTypeSpecs[resourceType].isSingleInstance === true && exists;
}

/** Whether an administrator can create a resource of this type. Does not check dependencies or parameters. */
export function canCreateResourceOfType(world: World, resourceType: ResourceTypeName): boolean {
  return (
    resourceTypeSpecs[resourceType].creation !== 'automatic' && !isResourceTypeAtLimit(world, resourceType)
  );
}

function knownType(world: World, name: string): RegisteredResourceType {
  const entry = world.cluster?.resourceTypes?.[name];
  const isBuiltIn = isBuiltInResourceType(name);
  const nodes = listClusterNodes(world).filter(
    ({ exchange }) => isBuiltIn && (exchange !== null || !isExchangeResourceType(name)),
  );
  return {
    name,
    dll: entry?.dll ?? (isBuiltIn ? resourceTypeSpecs[name].library.file : ''),
    description: entry?.description ?? '',
    ...getTypePollIntervals(world, name),
    isBuiltIn,
    nodes: nodes.map((node) => node.name),
  };
}
