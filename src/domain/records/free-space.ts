import { quorumResource } from '../cluster/members.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { databaseMb } from '../exchange/stores.ts';
import type { Disk } from '../hardware/world.ts';
import { findDiskContainingPath } from '../windows/volumes.ts';

/** The fraction of each volume that NTFS reserves for metadata [SIM]. */
const NTFS_OVERHEAD = 0.01;

/** The size and free space of every server's system disk (L-60) [SIM]. */
export const systemDiskSize = { sizeMb: 34_732, freeMb: 30_105 } as const;

/** Returns the space on a shared disk that files can occupy, in MB. */
export const usableDiskSpaceMb = ({ sizeMb }: Disk): number => Math.floor(sizeMb * (1 - NTFS_OVERHEAD));

/** Returns the disk size, in MB, needed to store `filesMb` of files. */
export const requiredDiskSizeMb = (filesMb: number): number => Math.ceil(filesMb / (1 - NTFS_OVERHEAD));

/**
 * Returns a shared disk's free space in MB after databases and overhead, or 0 if logs have filled the disk
 * (F-19, Q-50).
 */
export function freeDiskSpaceMb(world: World, disk: Disk): number {
  const isOnDisk = (path: string) => findDiskContainingPath(world, path)?.id === disk.id;
  const groups = rows(world, 'evs').flatMap(({ storageGroups }) => storageGroups);
  const isQuorumFull =
    world.cluster?.quorumLog.diskFull === true && quorumResource(world)?.parameters.disk === disk.id;
  if (isQuorumFull || groups.some(({ halted, logPath }) => halted === true && isOnDisk(logPath))) return 0;
  const databases = groups.flatMap(({ stores }) => stores).filter(({ database }) => isOnDisk(database));
  const usedMb = databases.reduce(
    (sum, store) => sum + databaseMb(store) + (store.halfFileMb ?? 0),
    disk.sizeMb * NTFS_OVERHEAD,
  );
  return Math.max(0, Math.floor(disk.sizeMb - usedMb));
}
