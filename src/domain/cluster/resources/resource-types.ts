import { rows, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { listClusterNodes } from '../members.ts';
import type { Resource, ResourceTypeName } from '../world.ts';
import { builtInResourceTypeNames, requirementsByResourceType } from './resource-type-rules.ts';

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

/** Lists the registered types: Windows types, Exchange types if any node has Exchange, then custom types. */
export function listRegisteredResourceTypes(world: World): readonly RegisteredResourceType[] {
  const hasExchange = listClusterNodes(world).some(({ exchange }) => exchange !== null);
  const builtIn = builtInResourceTypeNames.filter((name) => hasExchange || !isExchangeType(name));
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
  return requirementsByResourceType[resourceType].single && exists;
}

/** Whether an administrator can create a resource of this type. Does not check dependencies or parameters. */
export function canCreateResourceOfType(world: World, resourceType: ResourceTypeName): boolean {
  return !requirementsByResourceType[resourceType].automatic && !isResourceTypeAtLimit(world, resourceType);
}

function knownType(world: World, name: string): RegisteredResourceType {
  const entry = world.cluster?.resourceTypes?.[name];
  const isBuiltIn = builtInResourceTypeNames.includes(name);
  const has = listClusterNodes(world).filter(({ exchange }) => !isExchangeType(name) || exchange !== null);
  return {
    name,
    dll: entry?.dll ?? builtInDll(name),
    description: entry?.description ?? '',
    ...getTypePollIntervals(world, name),
    isBuiltIn,
    nodes: isBuiltIn ? has.map((node) => node.name) : [],
  };
}

function isExchangeType(name: string): boolean {
  return builtInResourceTypeNames.includes(name) && name.startsWith('Microsoft ');
}

function builtInDll(name: string): string {
  if (name === 'Microsoft Search Service Instance') return 'gathercl.dll';
  return isExchangeType(name) ? 'exres.dll' : 'clusres.dll';
}

export const SYSTEM_ATTENDANT_TYPE = 'Microsoft Exchange System Attendant';

export const MTA_TYPE = 'Microsoft Exchange Message Transfer Agent';

/**
 * Whether this is a System Attendant, on which the other Exchange resources in an EVS depend (E-11, E-22).
 */
export function isSystemAttendant({ resourceType }: Resource): boolean {
  return resourceType === SYSTEM_ATTENDANT_TYPE;
}

export const INFORMATION_STORE_TYPE = 'Microsoft Exchange Information Store';

export function isInformationStore({ resourceType }: Resource): boolean {
  return resourceType === INFORMATION_STORE_TYPE;
}
