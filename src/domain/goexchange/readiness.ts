import { resourceState } from '../cluster/states.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { getPartialCopyMb } from '../exchange/databases/loose-files.ts';
import { findFileProblem } from '../exchange/databases/mounting.ts';
import { findInformationStore, ownsMta } from '../exchange/exchange-resources.ts';
import { freeDiskSpaceMb } from '../exchange/free-space.ts';
import { databaseMb, isStorageGroupBeingMoved, storesOf } from '../exchange/stores.ts';
import type { ExchangeVirtualServer, MessageStore } from '../exchange/world.ts';
import { findDiskContainingPath } from '../windows/volumes.ts';
import type { ComputerNode } from '../windows/world.ts';
import {
  findDesignatedEvs,
  findLicenseProblem,
  findStoresByName,
  hostsDesignatedEvs,
  listJobStoreNames,
} from './agents.ts';
import { estimateMaintenanceImpact } from './scripts.ts';
import type { MaintenanceJob, MaintenanceResult, MaintenanceScript, StoreName } from './world.ts';

/**
 * Whether the store's disk has the free space that defragmentation needs: 110% of the database size (D-78). A
 * partial file from an earlier run counts as free because it is overwritten.
 */
function hasSpaceToDefragment(world: World, evs: ExchangeVirtualServer, store: MessageStore): boolean {
  const disk = findDiskContainingPath(world, store.database);
  return (
    disk !== undefined &&
    (freeDiskSpaceMb(world, disk) + getPartialCopyMb(evs, { path: store.database })) * 10 >=
      databaseMb(store) * 11
  );
}

/**
 * Returns the reason that a maintenance script cannot run on these stores now, or null if it can. GOexchange
 * calls this its resource check (GX-26, GX-47, GX-50).
 */
export function findMaintenanceBlocker(
  world: World,
  node: ComputerNode,
  script: MaintenanceScript,
  names: readonly StoreName[],
): MaintenanceResult | null {
  const evs = findDesignatedEvs(world, node);
  const service = evs === undefined ? undefined : findInformationStore(world, evs);
  const isOnline = service !== undefined && resourceState(world, service.id) === 'Online';
  if (evs === undefined || !isOnline || !hostsDesignatedEvs(world, node)) return 'evsNotHere';
  const unlicensed = findLicenseProblem(world, node);
  if (unlicensed !== null) return unlicensed;
  if (script === 'mta') return ownsMta(world, evs) ? null : 'noMta';
  const stores = findStoresByName(evs, names).filter(({ file }) => file !== null);
  if (stores.length < names.length) return 'storeGone';
  if (
    storesOf(evs).some(
      (placed) =>
        stores.includes(placed.store) &&
        (isStorageGroupBeingMoved(world, evs, placed.group) || findFileProblem(world, evs, placed) !== null),
    )
  )
    return 'storeBusy';
  return script === 'preventive' && !stores.every((store) => hasSpaceToDefragment(world, evs, store))
    ? 'noRoom'
    : null;
}

/** Predicts the result of starting a job now, with an optional time limit. */
export function predictMaintenanceRunStatus(
  world: World,
  node: ComputerNode,
  job: MaintenanceJob,
  limitMs?: number,
): MaintenanceResult {
  const isLate = limitMs !== undefined && estimateMaintenanceImpact(world, node, job).takesMs > limitMs;
  const stores = listJobStoreNames(findDesignatedEvs(world, node), job);
  return findMaintenanceBlocker(world, node, job.script, stores) ?? (isLate ? 'timeLimit' : 'completed');
}

const storesInUse = (evs: ExchangeVirtualServer): readonly MessageStore[] =>
  storesOf(evs).flatMap(({ store }) => (store.mailboxes > 0 ? [store] : []));

/**
 * Whether every store that contains mailboxes has completed Preventative Maintenance since the level started.
 */
export function areAllMailboxStoresMaintained(evs: ExchangeVirtualServer): boolean {
  const stores = storesInUse(evs);
  return stores.length > 0 && stores.every(({ maintainedAt }) => maintainedAt !== null && maintainedAt >= 0);
}

/**
 * Whether every store that contains mailboxes is covered by a recurring Preventative Maintenance job that
 * would currently succeed.
 */
export function hasWorkingRecurringMaintenance(world: World, evs: ExchangeVirtualServer): boolean {
  const covered = rows(world, 'node')
    .filter((node) => findDesignatedEvs(world, node) === evs)
    .flatMap((node) =>
      (node.goexchange?.jobs ?? [])
        .filter(({ script, plan }) => script === 'preventive' && plan?.every !== undefined)
        .filter((job) => predictMaintenanceRunStatus(world, node, job, job.plan?.limitMs) === 'completed'),
    )
    .flatMap((job) => findStoresByName(evs, listJobStoreNames(evs, job)));
  return covered.length > 0 && storesInUse(evs).every((store) => covered.includes(store));
}
