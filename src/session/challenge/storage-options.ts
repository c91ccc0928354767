import type { DesignRaidLevel, DesignSheet } from '#domain';

/** In dollars [SIM]. An array's price includes the drives of the default layout. */
export const storagePrices = { drive: 400, raid6License: 1_000 } as const;

/** The drives of one database disk, and how often it fails compared with RAID 5 [SIM]. */
export const raidOptions: Readonly<
  Record<DesignRaidLevel, { readonly drives: number; readonly failureFactor: number }>
> = {
  '5': { drives: 3, failureFactor: 1 },
  '1+0': { drives: 4, failureFactor: 0.4 },
  '6': { drives: 4, failureFactor: 0.1 },
};

/** A hot spare shortens the time for which any RAID set is degraded [SIM]. */
const HOT_SPARE_FACTOR = 0.5;
/** The quorum disk and each log drive are mirrored. */
const MIRROR_DRIVES = 2;

export const getRaidLevel = ({ raid = '5' }: DesignSheet): DesignRaidLevel => raid;

/** Counts the drives that the sheet's options add to the default layout. */
export const countExtraDrives = (sheet: DesignSheet): number =>
  sheet.virtualServers.length * (raidOptions[getRaidLevel(sheet)].drives - raidOptions['5'].drives) +
  Number(sheet.hasHotSpare === true);

/** Counts the drives that the design needs in production, where each virtual server also has a log drive. */
export const countDrives = (sheet: DesignSheet): number =>
  MIRROR_DRIVES +
  sheet.virtualServers.length * (raidOptions['5'].drives + MIRROR_DRIVES) +
  countExtraDrives(sheet);

/** Returns the factor by which the sheet's options change a disk's failure rate. */
export const getDiskFailureFactor = (sheet: DesignSheet, isDatabaseDisk: boolean): number =>
  (isDatabaseDisk ? raidOptions[getRaidLevel(sheet)].failureFactor : 1) *
  (sheet.hasHotSpare ? HOT_SPARE_FACTOR : 1);
