import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import {
  checkDiskManageable,
  checkHasVolume,
  checkVolumeNotLocked,
  getDiskByNumber,
} from '../../windows/commands/disk-support.ts';
import { findActiveDiskDependent, findDiskResource } from '../../windows/storage.ts';
import { volumeAccessPath } from '../../windows/volumes.ts';
import { mountAndWriteVolume } from '../shared-volumes.ts';

export interface ExtendVolume {
  readonly type: 'extendVolume';
  readonly node: string;
  readonly disk: number;
  /** The space to add. Defaults to all of the unallocated space. */
  readonly byMb?: number;
}

/** Extends an NTFS volume into the space behind it (H-21). This array supports that while files are open (H-22). */
export const extendVolume: CommandSpec<ExtendVolume> = {
  type: 'extendVolume',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      disk: z.int().check(z.nonnegative()),
      byMb: z.optional(z.int().check(z.positive())),
    }),
  prompt: 'diskpart: extend',
  query(world, { node, disk, byMb = 0 }) {
    const result = runChecks([
      () => checkDiskManageable(world, node, disk),
      () => checkHasVolume(world, disk),
      () =>
        rejectIf(getDiskByNumber(world, disk).volume?.fileSystem !== 'NTFS', 'volume.notExtendable', {
          disk,
        }),
      () => checkVolumeNotLocked(world, disk),
      () =>
        rejectIf(getDiskByNumber(world, disk).unallocatedMb === undefined, 'volume.noSpaceBehind', { disk }),
      () => {
        const { unallocatedMb = 0 } = getDiskByNumber(world, disk);
        return rejectIf(byMb > unallocatedMb, 'volume.tooLittleSpaceBehind', { disk, unallocatedMb });
      },
    ]);
    const resource = result.ok ? findDiskResource(world, getDiskByNumber(world, disk).id) : undefined;
    const dependent = resource && findActiveDiskDependent(world, resource);
    if (!result.ok || dependent === undefined) return result;
    return {
      ...result,
      warnings: [{ reason: 'volume.extendedInUse', params: { resource: dependent.name } }],
    };
  },
  execute(tx, { node, disk: number, byMb }) {
    const { unallocatedMb = 0, ...disk } = getDiskByNumber(tx.world, number);
    const sizeMb = disk.sizeMb + (byMb ?? unallocatedMb);
    const leftMb = unallocatedMb - (byMb ?? unallocatedMb);
    tx.put('disk', disk.id, { ...disk, sizeMb, ...(leftMb > 0 ? { unallocatedMb: leftMb } : {}) });
    tx.emit('volume.extended', disk.id, { disk: number, volume: volumeAccessPath(tx.world, disk), sizeMb });
    mountAndWriteVolume(tx, getNodeByName(tx.world, node).id, disk.id);
  },
};
