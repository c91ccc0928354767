import { isNodeOperational } from '../cluster/connectivity.ts';
import { findEvsByName, sameName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { listNonOrphanedEvss } from '../exchange/exchange-resources.ts';
import { findStoreByName, storesOf } from '../exchange/stores.ts';
import type { ExchangeVirtualServer, MessageStore } from '../exchange/world.ts';
import type { ComputerNode } from '../windows/world.ts';
import type { IssuedLicense, LicenseProblem, MaintenanceJob, MaintenanceRun, StoreName } from './world.ts';

/**
 * Lists the EVSs in a node's Active Groups. GOexchange on that node can detect only these servers (X-6,
 * GX-43).
 */
export function listEvssOnNode(world: World, node: ComputerNode): readonly ExchangeVirtualServer[] {
  if (!isNodeOperational(world, node.id)) return [];
  return listNonOrphanedEvss(world).filter(({ group }) => world.entities.group[group]?.owner === node.id);
}

/**
 * Returns the EVS that the node's agent is configured to maintain, whichever node currently owns it.
 */
export function findDesignatedEvs(world: World, node: ComputerNode): ExchangeVirtualServer | undefined {
  return node.goexchange === undefined ? undefined : findEvsByName(world, node.goexchange.evs);
}

/** Whether the node currently hosts its designated EVS, which maintenance requires. */
export function hostsDesignatedEvs(world: World, node: ComputerNode): boolean {
  const evs = findDesignatedEvs(world, node);
  return evs !== undefined && listEvssOnNode(world, node).includes(evs);
}

/** Returns the names of the EVSs that the node hosts but its agent does not maintain. */
export function listIgnoredEvsNames(world: World, node: ComputerNode): readonly string[] {
  const designated = findDesignatedEvs(world, node);
  return listEvssOnNode(world, node).flatMap((evs) => (evs === designated ? [] : [evs.name]));
}

/** Returns the maintenance run in progress on a node, if any. */
export function findActiveMaintenanceRun({ goexchange }: ComputerNode): MaintenanceRun | undefined {
  const last = goexchange?.runs.at(-1);
  return last?.result === 'running' ? last : undefined;
}

export function findMaintenanceJobByName(
  { goexchange }: ComputerNode,
  name: string,
): MaintenanceJob | undefined {
  return goexchange?.jobs.find((job) => sameName(job.name, name));
}

/** Returns the names of the stores that a job targets. A named store may no longer exist. */
export function listJobStoreNames(
  evs: ExchangeVirtualServer | undefined,
  { script, only }: Pick<MaintenanceJob, 'script' | 'only'>,
): readonly StoreName[] {
  if (script === 'mta' || evs === undefined) return [];
  if (only !== undefined) return [only];
  return storesOf(evs).map(({ group, store }) => ({ storageGroup: group.name, store: store.name }));
}

/** Resolves store names on an EVS, skipping any that do not exist. */
export function findStoresByName(
  evs: ExchangeVirtualServer | undefined,
  names: readonly StoreName[],
): readonly MessageStore[] {
  if (evs === undefined) return [];
  return names.flatMap(({ storageGroup, store }) => findStoreByName(evs, storageGroup, store)?.store ?? []);
}

/** Returns the license issued to a node, if any. */
export function findNodeLicense(world: World, { id }: ComputerNode): IssuedLicense | undefined {
  return world.issuedLicences?.find(({ node }) => node === id);
}

/**
 * Returns the licensing problem that blocks maintenance on a node, or null if its license is valid (GX-14,
 * GX-50).
 */
export function findLicenseProblem(world: World, node: ComputerNode): LicenseProblem | null {
  const license = findNodeLicense(world, node);
  if (license === undefined) return 'noLicence';
  if (license.runs === 0) return 'runsUsedUp';
  return (findDesignatedEvs(world, node)?.users ?? 0) > license.mailboxes ? 'tooManyMailboxes' : null;
}
