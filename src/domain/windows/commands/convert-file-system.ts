import { z } from 'zod/mini';
import { judge, must, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { writeToVolume } from '../shared-volumes.ts';
import { volumeName } from '../volumes.ts';
import { theNode } from './computer-checks.ts';
import { notBeingFormatted, notClusterDisk, sharedUse, theDisk, usableDisk } from './disk-support.ts';

/** The target file system is always NTFS. */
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
  place: 'Command Prompt',
  prompt: 'convert <letter>: /fs:ntfs',
  query(world, { node, disk }) {
    const verdict = judge([
      () => usableDisk(world, node, disk),
      () => notClusterDisk(world, node, disk),
      () => notBeingFormatted(world, disk),
      () => refuseIf(theDisk(world, disk).volume === null, 'disk.noVolume', { disk }),
      () => refuseIf(theDisk(world, disk).volume?.fileSystem === 'RAW', 'volume.unreadable', { disk }),
      () => refuseIf(theDisk(world, disk).volume?.fileSystem === 'NTFS', 'volume.alreadyNtfs', { disk }),
    ]);
    return verdict.ok ? { ...verdict, warnings: sharedUse(world, node, disk) } : verdict;
  },
  execute(tx, { node, disk }) {
    const { id, volume } = theDisk(tx.world, disk);
    const before = must(volume ?? undefined);
    tx.patch('disk', id, { volume: { ...before, fileSystem: 'NTFS' } });
    tx.emit('volume.converted', id, { disk, volume: volumeName(tx.world, theDisk(tx.world, disk)) });
    writeToVolume(tx, theNode(tx.world, node).id, id);
  },
};
