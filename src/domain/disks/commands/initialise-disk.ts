import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import {
  checkDiskManageable,
  concurrentAccessWarnings,
  getDiskByNumber,
} from '../../windows/commands/disk-support.ts';

export interface InitialiseDisk {
  readonly type: 'initialiseDisk';
  readonly node: string;
  readonly disk: number;
}

/** Writes a disk signature and initializes the disk as a basic disk (L-31, L-33). */
export const initialiseDisk: CommandSpec<InitialiseDisk> = {
  type: 'initialiseDisk',
  schema: () =>
    z.strictObject({ node: z.string().check(z.minLength(1)), disk: z.int().check(z.nonnegative()) }),
  query(world, { node, disk }) {
    const result = runChecks([
      () => checkDiskManageable(world, node, disk),
      () => rejectIf(getDiskByNumber(world, disk).initialised, 'disk.alreadyInitialised', { disk }),
    ]);
    return result.ok ? { ...result, warnings: concurrentAccessWarnings(world, node, disk) } : result;
  },
  execute(tx, { disk }) {
    const { id } = getDiskByNumber(tx.world, disk);
    tx.patch('disk', id, { initialised: true });
    tx.emit('disk.initialised', id, { disk });
  },
};
