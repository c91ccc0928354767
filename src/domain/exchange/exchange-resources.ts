import { isAttendant, isStore, mtaType } from '../cluster/resources/resource-types.ts';
import { resourcesOf } from '../cluster/resources/resources.ts';
import type { Group, Resource } from '../cluster/world.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { ExchangeVirtualServer } from './world.ts';

/** The System Attendant of an EVS; undefined when only its object in the directory is left (E-70). */
export function attendantOf(world: World, { group }: ExchangeVirtualServer): Resource | undefined {
  const row = world.entities.group[group];
  return row === undefined ? undefined : resourcesOf(world, row).find(isAttendant);
}

/** The EVS of a group; undefined when it has none (E-2). */
export function evsOf(world: World, { id }: Pick<Group, 'id'>): ExchangeVirtualServer | undefined {
  return rows(world, 'evs').find((row) => row.group === id);
}

/** The virtual servers that have their resources in the cluster, objects that were left behind not among them (E-70). */
export function builtServers(world: World): readonly ExchangeVirtualServer[] {
  return rows(world, 'evs').filter((evs) => attendantOf(world, evs) !== undefined);
}

/** Whether the virtual server has the cluster's one MTA (E-7, L-19). */
export function ownsMta(world: World, { group }: ExchangeVirtualServer): boolean {
  const row = world.entities.group[group];
  return row !== undefined && resourcesOf(world, row).some(({ resourceType }) => resourceType === mtaType);
}

/** The Information Store of an EVS; undefined before it is built. */
export function storeOf(world: World, evs: ExchangeVirtualServer): Resource | undefined {
  return rows(world, 'resource').find((row) => row.group === evs.group && isStore(row));
}
