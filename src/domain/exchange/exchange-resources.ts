import {
  isInformationStore,
  isSystemAttendant,
  MTA_TYPE,
} from '../cluster/resource-types/exchange-type-names.ts';
import { listGroupResources } from '../cluster/resources/resources.ts';
import type { Group, Resource } from '../cluster/world.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { ExchangeVirtualServer } from './world.ts';

/**
 * Returns the System Attendant resource of an EVS, or undefined if only the server's Active Directory object
 * remains (E-70).
 */
export function findSystemAttendant(world: World, { group }: ExchangeVirtualServer): Resource | undefined {
  const row = world.entities.group[group];
  return row === undefined ? undefined : listGroupResources(world, row).find(isSystemAttendant);
}

/** Returns the EVS in a cluster group, if there is one (E-2). */
export function findEvsInGroup(world: World, { id }: Pick<Group, 'id'>): ExchangeVirtualServer | undefined {
  return rows(world, 'evs').find((row) => row.group === id);
}

/** Lists the EVSs that have cluster resources. Orphaned Active Directory objects are excluded (E-70). */
export function listNonOrphanedEvss(world: World): readonly ExchangeVirtualServer[] {
  return rows(world, 'evs').filter((evs) => findSystemAttendant(world, evs) !== undefined);
}

/** Whether the EVS hosts the cluster's only Message Transfer Agent (E-7, L-19). */
export function ownsMta(world: World, { group }: ExchangeVirtualServer): boolean {
  const row = world.entities.group[group];
  return (
    row !== undefined && listGroupResources(world, row).some(({ resourceType }) => resourceType === MTA_TYPE)
  );
}

/** Returns the Information Store resource of an EVS, or undefined if it has not been created. */
export function findInformationStore(world: World, evs: ExchangeVirtualServer): Resource | undefined {
  return rows(world, 'resource').find((row) => row.group === evs.group && isInformationStore(row));
}
