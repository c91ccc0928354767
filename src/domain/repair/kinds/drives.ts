import { assertDefined } from '../../core/checks.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { Bay, PartCondition } from '../../hardware/world.ts';
import { getDriveState, isDriveRejected, setDrive } from '../raid/drives.ts';
import type { Part } from '../slots.ts';
import type { PartBehavior } from './part-behavior.ts';

export const getBayOfPart = (world: World, { device, slot }: Part): Bay =>
  assertDefined(world.entities.device[device]?.bays?.find(({ number }) => slot === `bay${number}`));

export function setDriveCondition(tx: Tx, part: Part, condition: PartCondition): void {
  const bay = getBayOfPart(tx.world, part);
  if (bay.drive !== null) setDrive(tx, bay, { ...bay.drive, condition });
}

export const driveBehavior: PartBehavior = {
  getState: (world, part) => getDriveState(world, getBayOfPart(world, part)),
  remove(tx, part) {
    const bay = getBayOfPart(tx.world, part);
    const { receives: _, ...drive } = assertDefined(bay.drive ?? undefined);
    setDrive(tx, bay, null);
    return { kind: 'drive', ...drive };
  },
  install(tx, part, { sizeGb, condition, holds }) {
    const bay = getBayOfPart(tx.world, part);
    // The controller recognizes a drive's data in any bay, but the model does so only in the original one [SIM].
    const keepsData = holds?.member === bay.number && tx.find('disk', holds.disk)?.array === bay.array;
    setDrive(tx, bay, { sizeGb: sizeGb ?? bay.sizeGb, condition, ...(keepsData && { holds }) });
  },
  fail: (tx, part) => setDriveCondition(tx, part, 'failed'),
  heal(tx, part) {
    const bay = getBayOfPart(tx.world, part);
    if (bay.drive === null || isDriveRejected(bay))
      setDrive(tx, bay, { sizeGb: bay.sizeGb, condition: 'healthy' });
  },
};
