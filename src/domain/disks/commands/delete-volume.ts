import { z } from 'zod/mini';
import { runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import {
  checkDiskManageable,
  checkHasVolume,
  checkNotClusterDisk,
  checkVolumeNotLocked,
  concurrentAccessWarnings,
  getDiskByNumber,
} from '../../windows/commands/disk-support.ts';
import { volumeAccessPath } from '../../windows/volumes.ts';
import { eraseVolumeContents } from '../shared-volumes.ts';

export interface DeleteVolume {
  readonly type: 'deleteVolume';
  readonly node: string;
  readonly disk: number;
}

/** Deletes a volume and its data. This is required before a dynamic disk can revert to basic (L-31). */
export const deleteVolume: CommandSpec<DeleteVolume> = {
  type: 'deleteVolume',
  schema: () =>
    z.strictObject({ node: z.string().check(z.minLength(1)), disk: z.int().check(z.nonnegative()) }),
  prompt: 'diskpart: delete volume',
  query(world, { node, disk }) {
    const result = runChecks([
      () => checkDiskManageable(world, node, disk),
      () => checkNotClusterDisk(world, node, disk),
      () => checkVolumeNotLocked(world, disk),
      () => checkHasVolume(world, disk),
    ]);
    if (!result.ok) return result;
    const volume = volumeAccessPath(world, getDiskByNumber(world, disk));
    const dataLossWarning = { reason: 'volume.dataLost', params: { disk, volume } } as const;
    return { ...result, warnings: [dataLossWarning, ...concurrentAccessWarnings(world, node, disk)] };
  },
  execute(tx, { disk }) {
    const { mountedOn: _mountedOn, unallocatedMb = 0, ...empty } = getDiskByNumber(tx.world, disk);
    const volume = volumeAccessPath(tx.world, empty);
    eraseVolumeContents(tx, empty.id);
    tx.put('disk', empty.id, { ...empty, sizeMb: empty.sizeMb + unallocatedMb, volume: null });
    tx.emit('volume.deleted', empty.id, { disk, volume });
  },
};
