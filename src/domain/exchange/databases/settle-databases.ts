import type { QueuedEvent } from '#kernel';
import { isInformationStore } from '../../cluster/resource-types/exchange-type-names.ts';
import { listSteppedResources } from '../../cluster/states.ts';
import { assertDefined } from '../../core/checks.ts';
import type { EvsId, GroupId } from '../../core/ids.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { listJobsByKind } from '../../windows/computers.ts';
import { failJob } from '../../windows/failed-jobs.ts';
import { findDiskContainingPath } from '../../windows/volumes.ts';
import type { Job } from '../../windows/world.ts';
import { findOriginalStore, type LocatedStore, listAllStores } from '../stores.ts';
import type { ExchangeVirtualServer } from '../world.ts';
import { startScheduledBackup } from './backup-schedules.ts';
import { settleBackups } from './backups.ts';
import { overwriteForeignFiles } from './data-files.ts';
import { isDatabaseOpen } from './database-files.ts';
import { applyToolInterruption, findToolDatabase, getToolProgram } from './database-tools.ts';
import { queueDefaultBackup, runDefaultBackup } from './default-backup.ts';
import { settleFullLogDrives, watchDiskSpace } from './disk-space.ts';
import { beginOnlineMaintenance, endOnlineMaintenance } from './online-maintenance.ts';
import { settleStores, signalStore } from './store-actions.ts';
import { getStoreServiceState, isPathMountedOn } from './store-host.ts';
import { getStoreContext } from './store-state.ts';

/** Returns the reason that a job can no longer work on its database, or null if it can (D-44, D-83). */
function findInterruption(
  world: World,
  job: Job,
  located: LocatedStore,
): 'storeStopped' | 'diskNotFound' | null {
  const { evs, store } = located;
  const isTool = job.jobKind === 'databaseTool';
  if (store.file === null || (isTool && !isPathMountedOn(world, job.node, store.database)))
    return 'diskNotFound';
  if (isTool && getToolProgram(job.payload.tool) === 'eseutil') return null;
  const isMergeStopped =
    job.jobKind === 'mergeMailboxes' &&
    ![store, findOriginalStore(evs, located)?.store].every((one) => one !== undefined && isDatabaseOpen(one));
  return isMergeStopped || getStoreServiceState(world, evs) !== 'running' ? 'storeStopped' : null;
}

/** Aborts the jobs that have lost their store's database, and releases the databases of all failed jobs. */
function settleStoreJobs(tx: Tx, id: EvsId): void {
  const evs = tx.get('evs', id);
  for (const placed of listAllStores(evs)) {
    const jobId = getStoreContext(tx.world, placed.store).job;
    if (jobId === null) continue;
    const job = tx.get('job', jobId);
    if (job.state === 'running') {
      const interruption = findInterruption(tx.world, job, { evs, ...placed });
      if (interruption === null) continue;
      failJob(tx, job, interruption);
    }
    if (job.jobKind === 'databaseTool') applyToolInterruption(tx, job);
    signalStore(tx, placed.store, { type: 'RELEASE' });
    settleStores(tx, id);
  }
}

/** Aborts the tools that have lost the copy on which they work, and applies the effects of any interruption. */
function settleToolsOnCopies(tx: Tx): void {
  for (const job of listJobsByKind(tx.worldBefore, 'databaseTool')) {
    const { copy } = job.payload;
    if (copy === undefined || job.state !== 'running') continue;
    const isOnSharedDisk = findDiskContainingPath(tx.world, copy.path) !== undefined;
    const isLost =
      findToolDatabase(tx.world, job.payload) === undefined ||
      (isOnSharedDisk && !isPathMountedOn(tx.world, job.node, copy.path));
    if (isLost && tx.get('job', job.id).state === 'running') failJob(tx, job, 'diskNotFound');
    if (tx.get('job', job.id).state === 'failed') applyToolInterruption(tx, job);
  }
}

/** The machines whose steps can reach a store only through a disk or Information Store resource. */
const clusterMachines = ['resource', 'group', 'interface', 'membership', 'quorum', 'clusterService'];

/**
 * Lists the servers whose stores a transaction can have affected. Most transactions only step the cluster's
 * statecharts, which matters on the node where a disk or an Information Store changed state.
 */
function listAffectedServers(tx: Tx): readonly ExchangeVirtualServer[] {
  const servers = rows(tx.world, 'evs');
  if (tx.changedBeside('evs') || tx.changedAround() || !tx.ranOnly(...clusterMachines)) return servers;
  const ownerOf = ({ group }: { readonly group: GroupId }) => tx.find('group', group)?.owner;
  const nodes = listSteppedResources(tx)
    .filter((resource) => isInformationStore(resource) || resource.resourceType === 'Physical Disk')
    .map(ownerOf);
  return servers.filter((evs) => haveFilesChanged(tx, evs.id) || nodes.includes(ownerOf(evs)));
}

/** Whether the contents of a server's disks can have changed. Any server's loose files can be on them. */
function haveFilesChanged(tx: Tx, id: EvsId): boolean {
  if (!tx.changed('evs')) return tx.changed('disk');
  const before = tx.worldBefore.entities.evs;
  return (
    tx.changed('disk') ||
    rows(tx.world, 'evs').some((evs) =>
      evs.id === id ? evs !== before[id] : evs.looseFiles !== before[evs.id]?.looseFiles,
    )
  );
}

/** Updates the stores, logs, backups and disk space of each server. */
export function settleDatabases(tx: Tx): void {
  settleToolsOnCopies(tx);
  for (const { id } of listAffectedServers(tx)) {
    settleStores(tx, id);
    // A storage group that has just run out of log space must close its databases.
    if (haveFilesChanged(tx, id) && settleFullLogDrives(tx, id)) settleStores(tx, id);
    settleStoreJobs(tx, id);
    settleBackups(tx, id);
    if (!haveFilesChanged(tx, id)) continue;
    overwriteForeignFiles(tx, id);
    watchDiskSpace(tx, id);
  }
}

const timerHandlers: Readonly<
  Record<string, (tx: Tx, evs: ExchangeVirtualServer, event: QueuedEvent) => void>
> = {
  // Log growth changes no row. Rewriting the server makes the settle pass look at its disks.
  CHECK_SPACE: (tx, evs) => tx.put('evs', evs.id, { ...evs }),
  BACK_UP: (tx, evs, { name }) => startScheduledBackup(tx, evs, String(name)),
  DEFAULT_BACKUP(tx, evs) {
    runDefaultBackup(tx, evs);
    queueDefaultBackup(tx, evs);
  },
  BEGIN_MAINTENANCE: beginOnlineMaintenance,
  END_MAINTENANCE: endOnlineMaintenance,
};

/** Handles a database timer. The timers of a server that has been removed are ignored. */
export function handleDatabaseTimer(tx: Tx, event: QueuedEvent): void {
  const evs = tx.find('evs', event.evs as EvsId);
  if (evs !== undefined) assertDefined(timerHandlers[event.type])(tx, evs, event);
}
