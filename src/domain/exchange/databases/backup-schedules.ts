import { DAY_MS } from '#kernel';
import type { EvsId } from '../../core/ids.ts';
import { findNodeByName, sameName } from '../../core/tables.ts';
import { msUntilTimeOfDay } from '../../core/time-of-day.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { isWindowsRunning } from '../../windows/computers.ts';
import { hasSystemManager } from '../exchange-servers.ts';
import type { ExchangeVirtualServer } from '../world.ts';
import { beginBackup, findBusyStorageGroup, listSelectedStores } from './backups.ts';
import { getHostName } from './store-host.ts';
import type { BackupSchedule } from './world.ts';

const timerOf = (id: EvsId, name: string): string => `backup:${id}:${name.toLowerCase()}`;

/** Whether the schedules that run on each day of the week are sufficient. */
export const coversEveryDay = (
  schedules: readonly BackupSchedule[],
  isSufficient: (ofOneDay: readonly BackupSchedule[]) => boolean,
): boolean =>
  [0, 1, 2, 3, 4, 5, 6].every((day) =>
    isSufficient(schedules.filter(({ days }) => days?.includes(day) ?? true)),
  );

export const findBackupSchedule = (evs: ExchangeVirtualServer, name: string): BackupSchedule | undefined =>
  evs.backupSchedules.find((one) => sameName(one.name, name));

/** Returns the time until a scheduled backup next starts. A start at the current time has already passed. */
export function msUntilScheduledBackup(world: World, { time, days }: BackupSchedule): number {
  const first = msUntilTimeOfDay(world, time) || DAY_MS;
  const day = Math.floor((world.startsAtMs + world.now + first) / DAY_MS);
  const skipped = days?.map((wanted) => (((wanted - day) % 7) + 7) % 7) ?? [0];
  return first + Math.min(...skipped) * DAY_MS;
}

function queueNextStart(tx: Tx, id: EvsId, schedule: BackupSchedule): void {
  const event = { type: 'BACK_UP', evs: id, name: schedule.name };
  tx.schedule('databases', event, msUntilScheduledBackup(tx.world, schedule), timerOf(id, schedule.name));
}

/** Replaces the schedule of that name. Undefined deletes it. */
export function setBackupSchedule(
  tx: Tx,
  id: EvsId,
  name: string,
  schedule: BackupSchedule | undefined,
): void {
  const others = tx.get('evs', id).backupSchedules.filter((one) => !sameName(one.name, name));
  tx.patch('evs', id, { backupSchedules: schedule === undefined ? others : [...others, schedule] });
  tx.cancel('databases', timerOf(id, name));
  if (schedule !== undefined) queueNextStart(tx, id, schedule);
}

/** Starts a scheduled backup, unless its computer is down or its storage groups are busy (D-11, D-15). */
export function startScheduledBackup(tx: Tx, evs: ExchangeVirtualServer, name: string): void {
  const schedule = findBackupSchedule(evs, name);
  if (schedule === undefined) return;
  const on = schedule.followsServer === true ? getHostName(tx.world, evs) : schedule.node;
  const node = findNodeByName(tx.world, on);
  const canRun = node !== undefined && isWindowsRunning(tx.world, node.id) && hasSystemManager(node);
  if (
    canRun &&
    listSelectedStores(evs, schedule).length > 0 &&
    findBusyStorageGroup(evs, schedule) === undefined
  )
    beginBackup(tx, evs.id, node, schedule);
  else tx.emit('storeBackup.missed', evs.id, { server: evs.name, on, job: schedule.name }, 'warning');
  queueNextStart(tx, evs.id, schedule);
}
