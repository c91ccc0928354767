import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import {
  checkDiskManageable,
  checkNotClusterDisk,
  concurrentAccessWarnings,
  getDiskByNumber,
} from '../../windows/commands/disk-support.ts';

export interface CreatePartition {
  readonly type: 'createPartition';
  readonly node: string;
  readonly disk: number;
  /** The offset of the partition (H-141). By default, it starts after the first track. */
  readonly alignKb?: number;
}

/** Creates an unformatted partition that fills an empty disk. */
export const createPartition: CommandSpec<CreatePartition> = {
  type: 'createPartition',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      disk: z.int().check(z.nonnegative()),
      alignKb: z.optional(z.int().check(z.positive(), z.maximum(1_048_576))),
    }),
  prompt: 'diskpart ▸ create partition primary align=64',
  query(world, { node, disk }) {
    const result = runChecks([
      () => checkDiskManageable(world, node, disk),
      () => rejectIf(!getDiskByNumber(world, disk).initialised, 'disk.notInitialised', { disk }),
      () => checkNotClusterDisk(world, node, disk),
      () => rejectIf(getDiskByNumber(world, disk).volume !== null, 'disk.hasPartition', { disk }),
    ]);
    return result.ok ? { ...result, warnings: concurrentAccessWarnings(world, node, disk) } : result;
  },
  execute(tx, { disk, alignKb }) {
    const { id } = getDiskByNumber(tx.world, disk);
    const offset = alignKb === undefined ? {} : { offsetKb: alignKb };
    tx.patch('disk', id, { volume: { fileSystem: 'RAW', label: '', letter: '', ...offset } });
    tx.emit('volume.partitionCreated', id, { disk });
  },
};
