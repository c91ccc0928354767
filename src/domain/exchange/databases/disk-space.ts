import { hours } from '#kernel';
import type { EvsId } from '../../core/ids.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { Disk } from '../../hardware/world.ts';
import { findDiskContainingPath, volumeAccessPath } from '../../windows/volumes.ts';
import { freeDiskSpaceMb, freeSpaceAtPathMb } from '../free-space.ts';
import type { ExchangeVirtualServer, StorageGroup } from '../world.ts';
import { isDatabaseOpen } from './database-files.ts';
import { getHostName } from './store-host.ts';
import { updateGroup, withTracking } from './tracking.ts';
import { LOG_FILE_MB, withLogsWritten } from './transaction-logs.ts';

/** Log growth is predicted this far ahead. If the disk lasts longer, the prediction is repeated then. */
const FORECAST_MS = hours(24 * 90);

/** Windows warns when less than 10% of a volume is free (H-16). */
const lowSpaceMb = ({ sizeMb }: Disk): number => Math.floor(sizeMb / 10);

/**
 * Fills a group's log drive with committed logs, which stops the group (D-66). That cannot happen with circular
 * logging, so the setting is cleared.
 */
export function withFullLogDrive(
  world: World,
  evs: ExchangeVirtualServer,
  group: StorageGroup,
): StorageGroup {
  const freeMb = freeSpaceAtPathMb(world, group.logPath);
  const { circularLogging: _circular, ...tracked } = withTracking(world, evs, group);
  return { ...withLogsWritten(world, tracked, Math.ceil(freeMb / LOG_FILE_MB) * LOG_FILE_MB), halted: true };
}

/** Returns the time at which logs reduce a disk's free space to `freeMb`, or null if that is far away. */
export function predictFreeSpaceTime(world: World, disk: Disk, freeMb: number): number | null {
  let [before, after] = [world.now as number, world.now + FORECAST_MS];
  if (freeDiskSpaceMb(world, disk, after) > freeMb) return null;
  while (after - before > 1) {
    const middle = Math.floor((before + after) / 2);
    if (freeDiskSpaceMb(world, disk, middle) > freeMb) before = middle;
    else after = middle;
  }
  return after;
}

/**
 * Stops the groups whose log drive is full (D-66). When space is available again, their stores stay
 * dismounted until an administrator mounts them (D-67). Returns whether a group was stopped.
 */
export function settleFullLogDrives(tx: Tx, id: EvsId): boolean {
  const evs = tx.get('evs', id);
  let hasStopped = false;
  for (const { name, logs, logPath, halted, stores } of evs.storageGroups) {
    const disk = findDiskContainingPath(tx.world, logPath);
    if (logs === undefined || disk === undefined) continue;
    const isFull = freeDiskSpaceMb(tx.world, disk) === 0;
    if (halted === true && !isFull)
      updateGroup(tx, id, name, ({ halted: _halted, ...group }) => ({
        ...group,
        stores: group.stores.map((store) => ({ ...store, dismounted: true })),
      }));
    if (halted === true || !isFull || !stores.some(isDatabaseOpen)) continue;
    updateGroup(tx, id, name, (group) => ({ ...group, halted: true }));
    tx.emit('exchange.logDriveFull', id, { evs: evs.name, node: getHostName(tx.world, evs) }, 'error');
    hasStopped = true;
  }
  return hasStopped;
}

function listTrackedDisks(world: World, evs: ExchangeVirtualServer): readonly Disk[] {
  const ids = evs.storageGroups
    .filter(({ logs }) => logs !== undefined)
    .flatMap(({ logPath, stores }) => [logPath, ...stores.map(({ database }) => database)])
    .map((path) => findDiskContainingPath(world, path)?.id);
  return rows(world, 'disk').filter(({ id }) => ids.includes(id));
}

/** Reports disks that are nearly full, and schedules a check for the time at which the next limit is reached. */
export function watchDiskSpace(tx: Tx, id: EvsId): void {
  const { world } = tx;
  const evs = tx.get('evs', id);
  const disks = listTrackedDisks(world, evs);
  const low = disks.filter((disk) => freeDiskSpaceMb(world, disk) <= lowSpaceMb(disk));
  const [reported = [], lowSpaceDisks] = [evs.lowSpaceDisks, low.map(({ number }) => number)];
  for (const disk of low.filter(({ number }) => !reported.includes(number))) {
    const data = { node: getHostName(world, evs), volume: volumeAccessPath(world, disk) };
    tx.emit('volume.nearlyFull', disk.id, data, 'warning');
  }
  if (lowSpaceDisks.join() !== reported.join()) tx.patch('evs', id, { lowSpaceDisks });
  const floods = evs.storageGroups
    .flatMap(({ logs }) => logs?.flood ?? [])
    .filter(({ until }) => until > world.now);
  const limits = disks
    .filter((disk) => freeDiskSpaceMb(world, disk) > 0)
    .map((disk) => predictFreeSpaceTime(world, disk, low.includes(disk) ? 0 : lowSpaceMb(disk)));
  const next = Math.min(
    ...[...limits, ...floods.map(({ until }) => until), null].map((at) => at ?? world.now + FORECAST_MS),
  );
  // A full drive is never attributed to the command that happened to update this prediction.
  const cause = floods[0]?.cause ?? { kind: 'start' };
  tx.cancel('databases', `space:${id}`);
  tx.scheduleInjection('databases', { type: 'CHECK_SPACE', evs: id }, next - world.now, cause, `space:${id}`);
}
