import { quorumResource } from '../cluster/members.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { Disk } from '../hardware/world.ts';
import { findDiskContainingPath } from '../windows/volumes.ts';
import { looseFileMb } from './databases/loose-files.ts';
import { LOG_FILE_MB, logFolderMb } from './databases/transaction-logs.ts';
import { databaseMb, listAllStorageGroups } from './stores.ts';
import type { ExchangeVirtualServer, StorageGroup } from './world.ts';

/** The fraction of each volume that NTFS reserves for metadata [SIM]. */
const NTFS_OVERHEAD = 0.01;

/** The size and free space of every server's system disk (L-60) [SIM]. */
export const systemDiskSize = { sizeMb: 34_732, freeMb: 30_105 } as const;

/** Returns the space on a shared disk that files can occupy, in MB. */
export const usableDiskSpaceMb = ({ sizeMb }: Disk): number => Math.floor(sizeMb * (1 - NTFS_OVERHEAD));

/** Returns the disk size, in MB, needed to store `filesMb` of files. */
export const requiredDiskSizeMb = (filesMb: number): number => Math.ceil(filesMb / (1 - NTFS_OVERHEAD));

/**
 * Returns a shared disk's free space in MB, now or at a later time if logs keep growing as they do now. A disk
 * that has no room for another log file counts as full (D-66, Q-50).
 */
export function freeDiskSpaceMb(world: World, disk: Disk, at: number = world.now): number {
  if (world.cluster?.quorumLog.diskFull === true && quorumResource(world)?.parameters.disk === disk.id)
    return 0;
  let usedMb = disk.sizeMb * NTFS_OVERHEAD;
  const isOnDisk = (path: string) => findDiskContainingPath(world, path)?.id === disk.id;
  for (const evs of rows(world, 'evs')) {
    for (const file of evs.looseFiles) if (isOnDisk(file.path)) usedMb += looseFileMb(file);
    for (const group of listAllStorageGroups(evs)) {
      if (isOnDisk(group.logPath)) usedMb += logFolderMb(world, group, at);
      for (const store of group.stores) if (isOnDisk(store.database)) usedMb += databaseMb(store);
    }
  }
  const freeMb = Math.floor(disk.sizeMb - usedMb);
  return freeMb < LOG_FILE_MB ? 0 : freeMb;
}

/** Returns the free space on the shared disk that contains a path, or 0 if there is no such disk. */
export function freeSpaceAtPathMb(world: World, path: string): number {
  const disk = findDiskContainingPath(world, path);
  return disk === undefined ? 0 : freeDiskSpaceMb(world, disk);
}

export const isLogDriveFull = (world: World, { logPath }: StorageGroup): boolean => {
  const disk = findDiskContainingPath(world, logPath);
  return disk !== undefined && freeDiskSpaceMb(world, disk) === 0;
};

/**
 * On a server with the default job, the `logDriveFull` fault stops only the group that it targets. The other groups
 * on the drive keep running, and write no logs until there is space again [SIM].
 */
export const isSparedByFullDrive = (world: World, evs: ExchangeVirtualServer, group: StorageGroup): boolean =>
  evs.backupPolicy === 'nightly' &&
  evs.storageGroups.some(({ halted }) => halted === true) &&
  isLogDriveFull(world, group);
