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
}

/** Extends an NTFS volume into the space behind it (H-21). This array supports that while files are open (H-22). */
export const extendVolume: CommandSpec<ExtendVolume> = {
  type: 'extendVolume',
  schema: () =>
    z.strictObject({ node: z.string().check(z.minLength(1)), disk: z.int().check(z.nonnegative()) }),
  place: 'Command Prompt',
  prompt: 'diskpart: extend',
  query(world, { node, disk }) {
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
    ]);
    const resource = result.ok ? findDiskResource(world, getDiskByNumber(world, disk).id) : undefined;
    const dependent = resource && findActiveDiskDependent(world, resource);
    if (!result.ok || dependent === undefined) return result;
    return {
      ...result,
      warnings: [{ reason: 'volume.extendedInUse', params: { resource: dependent.name } }],
    };
  },
  execute(tx, { node, disk: number }) {
    const { unallocatedMb = 0, ...disk } = getDiskByNumber(tx.world, number);
    const sizeMb = disk.sizeMb + unallocatedMb;
    tx.put('disk', disk.id, { ...disk, sizeMb });
    tx.emit('volume.extended', disk.id, { disk: number, volume: volumeAccessPath(tx.world, disk), sizeMb });
    mountAndWriteVolume(tx, getNodeByName(tx.world, node).id, disk.id);
  },
};
