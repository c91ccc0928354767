import { chartStatePath, driveChartId } from '../../core/charts.ts';
import type { DeviceId } from '../../core/ids.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { Bay, Drive } from '../../hardware/world.ts';
import type { PartState } from '../kinds/part-behavior.ts';

export const listBays = (world: World, array: DeviceId): readonly Bay[] =>
  world.entities.device[array]?.bays ?? [];

export const getBayChartId = ({ array, number }: Bay): string => driveChartId(array, number);

export function setDrive(tx: Tx, { array, number }: Bay, drive: Drive | null): void {
  const bays = listBays(tx.world, array).map((bay) => (bay.number === number ? { ...bay, drive } : bay));
  tx.patch('device', array, { bays });
}

/** Whether a bay's drive is too small for its set (HW-9). */
export const isDriveTooSmall = ({ drive, sizeGb, isSpare }: Bay): boolean =>
  drive !== null && isSpare !== true && drive.sizeGb < sizeGb;

/** Whether the controller marks the drive as failed, which includes one that is too small for its set (HW-9). */
export const isDriveRejected = (bay: Bay): boolean =>
  bay.drive?.condition === 'failed' || isDriveTooSmall(bay);

const statesByPath: Readonly<Record<string, PartState>> = {
  absent: 'Absent',
  failed: 'Failed',
  'working.spinningUp': 'Starting',
  'working.idle': 'Spare',
  'working.rebuilding': 'Rebuilding',
  'working.online': 'Ok',
  'working.predictive': 'Predictive',
};

export const getDriveState = (world: World, bay: Bay): PartState =>
  statesByPath[chartStatePath(world, getBayChartId(bay))] ?? 'Absent';

/** Whether the bay has a drive that can read and write. */
export const isDriveUsable = (world: World, bay: Bay): boolean =>
  bay.drive !== null &&
  !isDriveRejected(bay) &&
  !['Absent', 'Failed', 'Starting'].includes(getDriveState(world, bay));
