import { z } from 'zod/mini';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { Reason } from '../../core/reasons.ts';
import type { World } from '../../core/world.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import {
  checkDiskManageable,
  checkNotClusterDisk,
  checkVolumeNotLocked,
  concurrentAccessWarnings,
  getDiskByNumber,
} from '../../windows/commands/disk-support.ts';
import { volumeAccessPath } from '../../windows/volumes.ts';
import { mountAndWriteVolume } from '../shared-volumes.ts';

export interface ConvertDisk {
  readonly type: 'convertDisk';
  readonly node: string;
  readonly disk: number;
  readonly to: 'basic' | 'dynamic' | 'mbr';
}

/** Checks that the disk is not already of the target type and, for basic or MBR, that it has no volume. */
function checkConvertible(world: World, { disk, to }: ConvertDisk): CheckResult {
  const row = getDiskByNumber(world, disk);
  const { dynamic = false, gpt = false, volume } = row;
  const notEmptyRejection = rejectIf(volume !== null, 'disk.stillHasVolume', {
    disk,
    volume: volumeAccessPath(world, row),
  });
  if (to === 'mbr') return rejectIf(!gpt, 'disk.alreadyMbr', { disk }) ?? notEmptyRejection;
  if (to === 'dynamic') return rejectIf(dynamic, 'disk.alreadyDynamic', { disk });
  return rejectIf(!dynamic, 'disk.alreadyBasic', { disk }) ?? notEmptyRejection;
}

/**
 * Converts a disk between basic and dynamic, or from GPT to MBR. Cluster disks must be basic (L-31) and use
 * MBR (L-33).
 */
export const convertDisk: CommandSpec<ConvertDisk> = {
  type: 'convertDisk',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      disk: z.int().check(z.nonnegative()),
      to: z.enum(['basic', 'dynamic', 'mbr']),
    }),
  prompt: 'diskpart: convert basic|dynamic|mbr',
  query(world, command) {
    const { node, disk, to } = command;
    const result = runChecks([
      () => checkDiskManageable(world, node, disk),
      () => rejectIf(!getDiskByNumber(world, disk).initialised, 'disk.notInitialised', { disk }),
      () => checkNotClusterDisk(world, node, disk),
      () => checkVolumeNotLocked(world, disk),
      () => checkConvertible(world, command),
    ]);
    if (!result.ok) return result;
    const dynamicWarnings: readonly Reason[] =
      to === 'dynamic' ? [{ reason: 'disk.dynamic', params: { disk } }] : [];
    return { ...result, warnings: [...dynamicWarnings, ...concurrentAccessWarnings(world, node, disk)] };
  },
  execute(tx, { node, disk, to }) {
    const before = getDiskByNumber(tx.world, disk);
    const { dynamic: _dynamic, ...basic } = before;
    const { gpt: _gpt, ...mbr } = before;
    tx.put('disk', before.id, { dynamic: { ...basic, dynamic: true }, basic, mbr }[to]);
    tx.emit(
      ({ dynamic: 'disk.madeDynamic', basic: 'disk.madeBasic', mbr: 'disk.madeMbr' } as const)[to],
      before.id,
      {
        disk,
      },
    );
    if (before.volume !== null) mountAndWriteVolume(tx, getNodeByName(tx.world, node).id, before.id);
  },
};
