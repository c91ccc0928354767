import { z } from 'zod/mini';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { rejectedResult } from '../../core/reasons.ts';
import type { World } from '../../core/world.ts';
import { listCurrentArrays } from '../../hardware/mirrors.ts';
import { getDerivedWiringState } from '../../hardware/wiring-graph.ts';
import { deriveRaidState, hasFailedRaidSet, hasRaidSet } from '../../repair/raid/raid-sets.ts';
import { enableRaidSet, hasAllDrives } from '../../repair/raid/raid-setup.ts';
import { findDiskByNumber, getDiskByNumber } from '../../windows/commands/disk-support.ts';
import { volumeAccessPath } from '../../windows/volumes.ts';
import { replaceWithEmptyDisk } from '../disk-changes.ts';

/** The size limit of an MBR disk (L-33). */
const MAX_DISK_MB = 2_097_152;

function checkArrayDisk(world: World, number: number): CheckResult {
  const disk = findDiskByNumber(world, number);
  if (disk === undefined) return rejectIf(true, 'disk.unknown', { disk: number });
  const [id = disk.array] = listCurrentArrays(disk);
  const array = world.entities.device[id]?.name ?? '';
  return rejectIf(!getDerivedWiringState(world).on.has(id), 'array.notRunning', { array });
}

export interface GrowArrayDisk {
  readonly type: 'growArrayDisk';
  readonly disk: number;
  readonly byMb: number;
}

/** Enlarges a LUN. The new space follows the volume, which must then be extended (H-20). */
export const growArrayDisk: CommandSpec<GrowArrayDisk> = {
  type: 'growArrayDisk',
  schema: () => z.strictObject({ disk: z.int().check(z.nonnegative()), byMb: z.int().check(z.positive()) }),
  query: (world, { disk, byMb }) =>
    runChecks([
      () => checkArrayDisk(world, disk),
      () => rejectIf(getDiskByNumber(world, disk).broken, 'array.diskFailed', { disk }),
      () => {
        const { sizeMb, unallocatedMb = 0 } = getDiskByNumber(world, disk);
        return rejectIf(sizeMb + unallocatedMb + byMb > MAX_DISK_MB, 'array.diskTooLarge', { disk });
      },
    ]),
  execute(tx, { disk, byMb }) {
    const { id, array, volume, sizeMb, unallocatedMb = 0 } = getDiskByNumber(tx.world, disk);
    tx.patch(
      'disk',
      id,
      volume === null ? { sizeMb: sizeMb + byMb } : { unallocatedMb: unallocatedMb + byMb },
    );
    tx.emit('disk.grown', id, { disk, array: tx.get('device', array).name, byMb });
  },
};

export interface ReplaceArrayDisk {
  readonly type: 'replaceArrayDisk';
  readonly disk: number;
}

/** Deletes a LUN and creates an empty one with the same number (H-32). */
export const replaceArrayDisk: CommandSpec<ReplaceArrayDisk> = {
  type: 'replaceArrayDisk',
  schema: () => z.strictObject({ disk: z.int().check(z.nonnegative()) }),
  query(world, { disk }) {
    const result = runChecks([() => checkArrayDisk(world, disk)]);
    if (!result.ok) return result;
    const row = getDiskByNumber(world, disk);
    if (hasRaidSet(row) && !hasAllDrives(world, row)) return rejectedResult('raid.incomplete', { disk });
    if (row.volume === null || row.destroyed === true) return result;
    return {
      ...result,
      warnings: [{ reason: 'volume.dataLost', params: { disk, volume: volumeAccessPath(world, row) } }],
    };
  },
  execute: (tx, { disk }) => replaceWithEmptyDisk(tx, getDiskByNumber(tx.world, disk).id),
};

export interface EnableArrayDisk {
  readonly type: 'enableArrayDisk';
  readonly disk: number;
}

function checkCanEnable(world: World, disk: number): CheckResult {
  const row = getDiskByNumber(world, disk);
  if (!hasRaidSet(row) || !hasFailedRaidSet(world, row)) return rejectIf(true, 'raid.notFailed', { disk });
  return rejectIf(deriveRaidState(world, row) === 'Failed', 'raid.incomplete', { disk });
}

/** Returns a LUN to service after the drive whose removal failed its RAID set has been put back (HW-7). */
export const enableArrayDisk: CommandSpec<EnableArrayDisk> = {
  type: 'enableArrayDisk',
  schema: () => z.strictObject({ disk: z.int().check(z.nonnegative()) }),
  query: (world, { disk }) =>
    runChecks([() => checkArrayDisk(world, disk), () => checkCanEnable(world, disk)]),
  execute: (tx, { disk }) => enableRaidSet(tx, getDiskByNumber(tx.world, disk)),
};
