import { hours } from '#kernel';
import type { EvsId } from '../../core/ids.ts';
import { msUntilTimeOfDay } from '../../core/time-of-day.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { storesOf } from '../stores.ts';
import type { ExchangeVirtualServer } from '../world.ts';
import { isDatabaseOpen, unusedDatabaseMb } from './database-files.ts';
import { describeStore } from './mounting.ts';

/** Online defragmentation runs within the default maintenance window of 00:00 to 05:00 (D-99) [SIM]. */
const START_TIME = '01:00';
const DURATION_MS = hours(3);

const WINDOW_MS = hours(5);

/** Whether work that starts at a time of day runs at any time between 00:00 and 05:00 (D-16). */
export function overlapsMaintenanceWindow(world: World, time: string, durationMs: number): boolean {
  const untilStart = (msUntilTimeOfDay(world, time) ?? 0) - (msUntilTimeOfDay(world, '00:00') ?? 0);
  const sinceMidnight = (untilStart + hours(24)) % hours(24);
  return sinceMidnight < WINDOW_MS || sinceMidnight + durationMs > hours(24);
}

const timerOf = (id: EvsId): string => `maintenance:${id}`;

/** Queues the next night's online defragmentation. */
export function queueOnlineMaintenance(tx: Tx, id: EvsId): void {
  tx.cancel('databases', timerOf(id));
  const delayMs = msUntilTimeOfDay(tx.world, START_TIME) || hours(24);
  tx.scheduleInjection(
    'databases',
    { type: 'BEGIN_MAINTENANCE', evs: id },
    delayMs,
    { kind: 'start' },
    timerOf(id),
  );
}

/** Lists the stores that are mounted, except those whose simulated history had not started at the time. */
const listMaintainedStores = (evs: ExchangeVirtualServer, startedAt: number) =>
  storesOf(evs).filter(({ group, store }) => isDatabaseOpen(store) && group.logs.startsAt <= startedAt);

export function beginOnlineMaintenance(tx: Tx, evs: ExchangeVirtualServer): void {
  for (const placed of listMaintainedStores(evs, tx.world.now))
    tx.emit('database.defragStarted', evs.id, describeStore(tx.world, evs, placed), 'debug');
  tx.schedule('databases', { type: 'END_MAINTENANCE', evs: evs.id }, DURATION_MS, timerOf(evs.id));
}

/** Completes the pass for each store that was neither backed up (D-16) nor dismounted (D-101) during it. */
export function endOnlineMaintenance(tx: Tx, evs: ExchangeVirtualServer): void {
  const startedAt = tx.world.now - DURATION_MS;
  const backedUp = evs.backups
    .filter(({ endedAt = tx.world.now }) => endedAt > startedAt)
    .flatMap(({ stores }) => stores.map(({ storageGroup }) => storageGroup));
  for (const placed of listMaintainedStores(evs, startedAt)) {
    const { group, store } = placed;
    const wasDismounted = store.usage.some(({ at }) => at > startedAt);
    if (wasDismounted || backedUp.includes(group.name)) continue;
    const data = { ...describeStore(tx.world, evs, placed), megabytes: unusedDatabaseMb(store) };
    tx.emit('database.defragFinished', evs.id, data, 'debug');
  }
  queueOnlineMaintenance(tx, evs.id);
}
