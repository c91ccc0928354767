import { deliverStatechartEvent, spawnStatechart } from '../../core/chart-runner.ts';
import { raidSetChartId } from '../../core/charts.ts';
import type { DeviceId, DiskId } from '../../core/ids.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { Bay, Disk, RaidLevel } from '../../hardware/world.ts';
import { getBayChartId, isDriveUsable, listBays, setDrive } from './drives.ts';
import { driveMachineSpec, raidSetMachineSpec } from './raid-actions.ts';
import type { RaidDisk } from './raid-sets.ts';
import { eraseRaidSet } from './settle-raid.ts';

/** A RAID set as defined in a level. */
export interface RaidSetup {
  readonly level: RaidLevel;
  readonly drives: number;
  readonly driveGb: number;
}

/** Puts a new drive in the array's next bay, and returns the bay number. */
function addBay(tx: Tx, array: DeviceId, sizeGb: number, disk?: DiskId): number {
  const bays = listBays(tx.world, array);
  const number = bays.length + 1;
  const drive = { sizeGb, condition: 'healthy' } as const;
  const use =
    disk === undefined
      ? { drive, isSpare: true as const }
      : { drive: { ...drive, holds: { disk, member: number } } };
  const bay: Bay = { array, number, sizeGb, ...use };
  tx.patch('device', array, { bays: [...bays, bay] });
  spawnStatechart(tx, getBayChartId(bay), driveMachineSpec);
  return number;
}

export function addRaidSet(tx: Tx, disk: DiskId, { level, drives, driveGb }: RaidSetup): void {
  const bays = Array.from({ length: drives }, () => addBay(tx, tx.get('disk', disk).array, driveGb, disk));
  tx.patch('disk', disk, { raid: { level, driveGb, bays } });
  spawnStatechart(tx, raidSetChartId(disk), raidSetMachineSpec);
}

export function addHotSpare(tx: Tx, array: DeviceId, sizeGb: number): void {
  addBay(tx, array, sizeGb);
}

const listOwnBays = (world: World, { array, raid }: RaidDisk): readonly Bay[] =>
  listBays(world, array).filter(({ number }) => raid.bays.includes(number));

export const hasAllDrives = (world: World, disk: RaidDisk): boolean =>
  listOwnBays(world, disk).every((bay) => isDriveUsable(world, bay));

/** Returns a failed set to service if enough of its drives hold its data (HW-7). */
export function enableRaidSet(tx: Tx, { id }: Disk): void {
  deliverStatechartEvent(tx, raidSetChartId(id), raidSetMachineSpec, { type: 'ENABLE' });
}

/** Creates the set again, empty, on the working drives in its own bays (HW-6). */
export function recreateRaidSet(tx: Tx, disk: RaidDisk): void {
  eraseRaidSet(tx, disk);
  for (const bay of listOwnBays(tx.world, disk))
    if (bay.drive !== null && isDriveUsable(tx.world, bay))
      setDrive(tx, bay, { ...bay.drive, holds: { disk: disk.id, member: bay.number } });
  enableRaidSet(tx, disk);
}
