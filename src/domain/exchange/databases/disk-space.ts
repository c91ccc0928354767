import { hours } from '#kernel';
import type { EvsId } from '../../core/ids.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { Disk } from '../../hardware/world.ts';
import { findDiskContainingPath, volumeAccessPath } from '../../windows/volumes.ts';
import { freeDiskSpaceMb, freeSpaceAtPathMb, isLogDriveFull, isSparedByFullDrive } from '../free-space.ts';
import { updateGroup } from '../store-updates.ts';
import type { ExchangeVirtualServer, StorageGroup } from '../world.ts';
import { isDatabaseOpen } from './database-files.ts';
import { runDefaultBackup } from './default-backup.ts';
import { signalStore } from './store-actions.ts';
import { getHostName } from './store-host.ts';
import { LOG_FILE_MB, withLogsWritten } from './transaction-logs.ts';

/** Log growth is predicted this far ahead. If the disk lasts longer, the prediction is repeated then. */
const FORECAST_MS = hours(24 * 90);

/** Windows warns when less than 10% of a volume is free (H-16). */
const lowSpaceMb = ({ sizeMb }: Disk): number => Math.floor(sizeMb / 10);

/**
 * Fills a group's log drive with committed logs, which stops the group (D-66). That cannot happen with circular
 * logging, so the setting is cleared.
 */
export function withFullLogDrive(world: World, group: StorageGroup): StorageGroup {
  const freeMb = freeSpaceAtPathMb(world, group.logPath);
  const { circularLogging: _circular, ...linear } = group;
  return { ...withLogsWritten(world, linear, Math.ceil(freeMb / LOG_FILE_MB) * LOG_FILE_MB), halted: true };
}

/** Fills a group's log drive until a little less space is free than Windows warns about. */
export function withNearlyFullLogDrive(world: World, group: StorageGroup): StorageGroup {
  const disk = findDiskContainingPath(world, group.logPath);
  const addedMb = disk === undefined ? 0 : freeDiskSpaceMb(world, disk) - 0.9 * lowSpaceMb(disk);
  const { circularLogging: _circular, ...linear } = group;
  return withLogsWritten(world, linear, Math.max(0, Math.ceil(addedMb / LOG_FILE_MB)) * LOG_FILE_MB);
}

/** Returns the time at which logs reduce a disk's free space to `freeMb`, or null if that is far away. */
export function predictFreeSpaceTime(
  world: World,
  disk: Disk,
  freeMb: number,
  withinMs: number = FORECAST_MS,
): number | null {
  let [before, after] = [world.now as number, world.now + withinMs];
  if (freeDiskSpaceMb(world, disk, after) > freeMb) return null;
  while (after - before > 1) {
    const middle = Math.floor((before + after) / 2);
    if (freeDiskSpaceMb(world, disk, middle) > freeMb) before = middle;
    else after = middle;
  }
  return after;
}

/** Lists the running storage groups that have no room for another log. */
const listGroupsOutOfSpace = (world: World, evs: ExchangeVirtualServer): readonly StorageGroup[] =>
  evs.storageGroups.filter(
    (group) =>
      group.halted !== true &&
      group.stores.some(isDatabaseOpen) &&
      isLogDriveFull(world, group) &&
      !isSparedByFullDrive(world, evs, group),
  );

/** Whoever runs the default job also runs it when ordinary use fills a drive. A mail loop is too fast [SIM]. */
function backUpEarly(tx: Tx, evs: ExchangeVirtualServer): void {
  const { world } = tx;
  if (evs.backupPolicy !== 'nightly' || evs.storageGroups.some(({ logs }) => logs.flood !== undefined))
    return;
  if (listGroupsOutOfSpace(world, evs).length > 0) runDefaultBackup(tx, evs);
}

/**
 * Stops the groups whose log drive is full (D-66). When space is available again, their stores stay
 * dismounted until an administrator mounts them (D-67). Returns whether a group was stopped.
 */
export function settleFullLogDrives(tx: Tx, id: EvsId): boolean {
  backUpEarly(tx, tx.get('evs', id));
  const evs = tx.get('evs', id);
  const stopping = listGroupsOutOfSpace(tx.world, evs);
  for (const group of evs.storageGroups) {
    const hasSpaceAgain = group.halted === true && freeSpaceAtPathMb(tx.world, group.logPath) > 0;
    if (!hasSpaceAgain) continue;
    for (const store of group.stores) signalStore(tx, store, { type: 'DISMOUNT' });
    updateGroup(tx, id, group.name, ({ halted: _halted, ...rest }) => rest);
  }
  for (const { name } of stopping) {
    updateGroup(tx, id, name, (group) => ({ ...group, halted: true }));
    tx.emit('exchange.logDriveFull', id, { evs: evs.name, node: getHostName(tx.world, evs) }, 'error');
  }
  return stopping.length > 0;
}

function listDataDisks(world: World, evs: ExchangeVirtualServer): readonly Disk[] {
  const ids = evs.storageGroups
    .flatMap(({ logPath, stores }) => [logPath, ...stores.map(({ database }) => database)])
    .map((path) => findDiskContainingPath(world, path)?.id);
  return rows(world, 'disk').filter(({ id }) => ids.includes(id));
}

/** Reports disks that are nearly full, and schedules a check for the time at which the next limit is reached. */
export function watchDiskSpace(tx: Tx, id: EvsId): void {
  const { world } = tx;
  const evs = tx.get('evs', id);
  const disks = listDataDisks(world, evs);
  const low = disks.filter((disk) => freeDiskSpaceMb(world, disk) <= lowSpaceMb(disk));
  const [reported, lowSpaceDisks] = [evs.lowSpaceDisks, low.map(({ number }) => number)];
  for (const disk of low.filter(({ number }) => !reported.includes(number))) {
    const data = { node: getHostName(world, evs), volume: volumeAccessPath(world, disk) };
    tx.emit('volume.nearlyFull', disk.id, data, 'warning');
  }
  if (lowSpaceDisks.join() !== reported.join()) tx.patch('evs', id, { lowSpaceDisks });
  const floods = evs.storageGroups
    .flatMap(({ logs }) => logs.flood ?? [])
    .filter(({ until }) => until > world.now);
  // The default job changes the prediction every night.
  const forecastMs = evs.backupPolicy === 'nightly' ? hours(25) : FORECAST_MS;
  const limits = disks
    .filter((disk) => freeDiskSpaceMb(world, disk) > 0)
    .map((disk) => predictFreeSpaceTime(world, disk, low.includes(disk) ? 0 : lowSpaceMb(disk), forecastMs));
  const next = Math.min(
    ...[...limits, ...floods.map(({ until }) => until), null].map((at) => at ?? world.now + forecastMs),
  );
  // A full drive is never attributed to the command that happened to update this prediction.
  const cause = floods[0]?.cause ?? { kind: 'start' };
  tx.cancel('databases', `space:${id}`);
  tx.scheduleInjection('databases', { type: 'CHECK_SPACE', evs: id }, next - world.now, cause, `space:${id}`);
}
