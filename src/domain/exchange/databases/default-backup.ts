import { hours } from '#kernel';
import type { EvsId } from '../../core/ids.ts';
import { msUntilTimeOfDay } from '../../core/time-of-day.ts';
import type { Tx } from '../../core/tx.ts';
import { TAPE_MEDIA } from '../../windows/backups.ts';
import { storesOf } from '../stores.ts';
import type { ExchangeVirtualServer } from '../world.ts';
import { DEFAULT_BACKUP_NUMBER, findSavedStore } from './backup-history.ts';
import { completeBackup, describeBackup, findBusyStorageGroup } from './backups.ts';
import { isDatabaseOpen } from './database-files.ts';
import { getHostName, getStoreServiceState } from './store-host.ts';
import type { BackedUpStore, StoreBackup } from './world.ts';

/** The time of day at which the default backup job runs [SIM]. */
export const DEFAULT_BACKUP_TIME = '22:00';

/** Queues the next run of a server's default backup job, if it has one. */
export function queueDefaultBackup(tx: Tx, { id, backupPolicy }: ExchangeVirtualServer): void {
  if (backupPolicy !== 'nightly') return;
  const delayMs = msUntilTimeOfDay(tx.world, DEFAULT_BACKUP_TIME) || hours(24);
  const timer = `defaultBackup:${id}`;
  tx.cancel('databases', timer);
  tx.scheduleInjection('databases', { type: 'DEFAULT_BACKUP', evs: id }, delayMs, { kind: 'start' }, timer);
}

/** The job reuses a tape as soon as a later one has all of its stores. */
function reuseTapes(tx: Tx, id: EvsId): void {
  const evs = tx.get('evs', id);
  const own = evs.backups.filter(({ number }) => number === DEFAULT_BACKUP_NUMBER);
  const latest = storesOf(evs).map((placed) =>
    own.findLast((one) => findSavedStore(one, placed) !== undefined),
  );
  const reused = own.slice(0, -1).filter((one) => !latest.includes(one));
  tx.patch('evs', id, { backups: evs.backups.filter((one) => !reused.includes(one)) });
}

/**
 * Runs the default job: a normal backup of every store to tape. It takes no time, so it never blocks a command
 * [SIM]. It is skipped if the Information Store is not running, a log drive is full or another backup is active.
 */
export function runDefaultBackup(tx: Tx, evs: ExchangeVirtualServer): void {
  const { world } = tx;
  const canRun =
    getStoreServiceState(world, evs) === 'running' &&
    evs.storageGroups.some(({ logs }) => logs.startsAt <= world.now) &&
    evs.storageGroups.every(({ halted }) => halted !== true) &&
    findBusyStorageGroup(evs, { backupType: 'normal' }) === undefined;
  if (!canRun) return;
  const backup: StoreBackup = {
    number: DEFAULT_BACKUP_NUMBER,
    backupType: 'normal',
    media: TAPE_MEDIA,
    node: getHostName(world, evs),
    job: null,
    startedAt: world.now,
    stores: storesOf(evs).map(({ group, store }): BackedUpStore => {
      const names = { storageGroup: group.name, store: store.name };
      return isDatabaseOpen(store) ? names : { ...names, problem: 'dismounted' };
    }),
  };
  tx.patch('evs', evs.id, { backups: [...evs.backups, backup] });
  tx.emit('storeBackup.started', evs.id, describeBackup(world, evs, backup), 'debug');
  completeBackup(tx, evs.id, backup);
  reuseTapes(tx, evs.id);
}
