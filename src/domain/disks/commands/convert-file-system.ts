import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import {
  checkDiskManageable,
  checkHasVolume,
  checkNotClusterDisk,
  checkVolumeNotLocked,
  concurrentAccessWarnings,
  getDiskByNumber,
} from '../../windows/commands/disk-support.ts';
import { volumeAccessPath } from '../../windows/volumes.ts';
import { mountAndWriteVolume } from '../shared-volumes.ts';

/** The command to convert a disk's volume from FAT32 to NTFS. */
export interface ConvertFileSystem {
  readonly type: 'convertFileSystem';
  readonly node: string;
  readonly disk: number;
}

/** Converts FAT32 to NTFS, which clusters require (L-32). This preserves the data and cannot be undone. */
export const convertFileSystem: CommandSpec<ConvertFileSystem> = {
  type: 'convertFileSystem',
  schema: () =>
    z.strictObject({ node: z.string().check(z.minLength(1)), disk: z.int().check(z.nonnegative()) }),
  prompt: 'convert <letter>: /fs:ntfs',
  query(world, { node, disk }) {
    const result = runChecks([
      () => checkDiskManageable(world, node, disk),
      () => checkNotClusterDisk(world, node, disk),
      () => checkVolumeNotLocked(world, disk),
      () => checkHasVolume(world, disk),
      () =>
        rejectIf(getDiskByNumber(world, disk).volume?.fileSystem === 'RAW', 'volume.unreadable', { disk }),
      () =>
        rejectIf(getDiskByNumber(world, disk).volume?.fileSystem === 'NTFS', 'volume.alreadyNtfs', { disk }),
    ]);
    return result.ok ? { ...result, warnings: concurrentAccessWarnings(world, node, disk) } : result;
  },
  execute(tx, { node, disk }) {
    const { id, volume } = getDiskByNumber(tx.world, disk);
    const before = assertDefined(volume ?? undefined);
    tx.patch('disk', id, { volume: { ...before, fileSystem: 'NTFS' } });
    tx.emit('volume.converted', id, {
      disk,
      volume: volumeAccessPath(tx.world, getDiskByNumber(tx.world, disk)),
    });
    mountAndWriteVolume(tx, getNodeByName(tx.world, node).id, id);
  },
};
