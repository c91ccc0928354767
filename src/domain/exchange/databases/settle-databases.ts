import type { QueuedEvent } from '#kernel';
import { assertDefined } from '../../core/checks.ts';
import type { EvsId } from '../../core/ids.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { failJob } from '../../windows/failed-jobs.ts';
import type { Job } from '../../windows/world.ts';
import { findOriginalStore, listAllStores } from '../stores.ts';
import type { ExchangeVirtualServer } from '../world.ts';
import { startScheduledBackup } from './backup-schedules.ts';
import { settleBackups } from './backups.ts';
import { isDatabaseOpen } from './database-files.ts';
import { getToolProgram, withInterruptedTool } from './database-tools.ts';
import { settleFullLogDrives, watchDiskSpace } from './disk-space.ts';
import { settleMounts } from './mounting.ts';
import {
  beginOnlineMaintenance,
  endOnlineMaintenance,
  queueOnlineMaintenance,
} from './online-maintenance.ts';
import type { LocatedStore } from './operations.ts';
import { getStoreServiceState, isPathMountedOn } from './store-host.ts';
import { isServerTracked, trackServer, updateStore } from './tracking.ts';

/** Returns the reason that a job can no longer work on its database, or null if it can (D-44, D-83). */
function findInterruption(
  world: World,
  job: Job,
  located: LocatedStore,
): 'storeStopped' | 'diskNotFound' | null {
  const { evs, store } = located;
  const isTool = job.jobKind === 'databaseTool';
  if (store.filesMissing === true || (isTool && !isPathMountedOn(world, job.node, store.database)))
    return 'diskNotFound';
  if (isTool && getToolProgram(job.payload.tool) === 'eseutil') return null;
  const isMergeStopped =
    job.jobKind === 'mergeMailboxes' &&
    ![store, findOriginalStore(evs, located)?.store].every((one) => one !== undefined && isDatabaseOpen(one));
  return isMergeStopped || getStoreServiceState(world, evs) !== 'running' ? 'storeStopped' : null;
}

/** Aborts the jobs that have lost their database, and releases the databases of all failed jobs. */
function settleOperations(tx: Tx, id: EvsId): void {
  const evs = tx.get('evs', id);
  for (const placed of listAllStores(evs)) {
    if (placed.store.operation === undefined) continue;
    const job = tx.get('job', placed.store.operation);
    if (job.state === 'running') {
      const interruption = findInterruption(tx.world, job, { evs, ...placed });
      if (interruption === null) continue;
      failJob(tx, job, interruption);
    }
    updateStore(tx, id, placed, ({ operation: _job, ...store }) =>
      job.jobKind === 'databaseTool' ? withInterruptedTool(store, job, tx.world.now) : store,
    );
  }
}

/** Updates the databases, logs, backups and disk space of each server that has a tracked storage group. */
export function settleDatabases(tx: Tx): void {
  for (const { id } of rows(tx.world, 'evs').filter(isServerTracked)) {
    settleMounts(tx, id);
    // A storage group that has just run out of log space must close its databases.
    if (tx.changed('evs', 'disk') && settleFullLogDrives(tx, id)) settleMounts(tx, id);
    settleOperations(tx, id);
    settleBackups(tx, id);
    if (!tx.changed('evs', 'disk')) continue;
    watchDiskSpace(tx, id);
    queueOnlineMaintenance(tx, id);
  }
}

const timerHandlers: Readonly<
  Record<string, (tx: Tx, evs: ExchangeVirtualServer, event: QueuedEvent) => void>
> = {
  TRACK: (tx, { id }) => trackServer(tx, id),
  // Log growth changes no row. Rewriting the server makes the settle pass look at its disks.
  CHECK_SPACE: (tx, evs) => tx.put('evs', evs.id, evs),
  BACK_UP: (tx, evs, { name }) => startScheduledBackup(tx, evs, String(name)),
  BEGIN_MAINTENANCE: beginOnlineMaintenance,
  END_MAINTENANCE: endOnlineMaintenance,
};

/** Handles a database timer. The timers of a server that has been removed are ignored. */
export function handleDatabaseTimer(tx: Tx, event: QueuedEvent): void {
  const evs = tx.find('evs', event.evs as EvsId);
  if (evs !== undefined) assertDefined(timerHandlers[event.type])(tx, evs, event);
}
