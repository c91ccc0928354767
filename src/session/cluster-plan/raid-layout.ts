import type { RaidSetup, WorldSetup } from '#domain';
import { MAX_BAYS } from '#levels';

export const DRIVE_GB = 72;
/** The size of the hot spare, and of the drives that mirror a data disk. */
export const LARGE_DRIVE_GB = 146;
/** Smaller disks hold the quorum or logs. */
const MIN_DATA_DISK_MB = 100 * 1_024;

/**
 * Returns the array's disks. Data disks use `dataSet` if the array has enough bays, and all others use RAID 1. Disks
 * for which no bays remain have no RAID set.
 */
export function createRaidDisks(
  array: string,
  sizesMb: readonly number[],
  hasHotSpare: boolean,
  dataSet: Omit<RaidSetup, 'driveGb'> = { level: '5', drives: 3 },
): WorldSetup['disks'] {
  const bays = MAX_BAYS - Number(hasHotSpare);
  const isData = (sizeMb: number) => sizeMb >= MIN_DATA_DISK_MB;
  const fitsDataSets = 2 * sizesMb.length + (dataSet.drives - 2) * sizesMb.filter(isData).length <= bays;
  return sizesMb.map((sizeMb, index) => {
    const set: RaidSetup =
      fitsDataSets && isData(sizeMb)
        ? { ...dataSet, driveGb: DRIVE_GB }
        : { level: '1', drives: 2, driveGb: isData(sizeMb) ? LARGE_DRIVE_GB : DRIVE_GB };
    const raid = 2 * (index + 1) <= bays && { raid: set };
    return { array, number: index + 1, sizeMb, ...raid };
  });
}
