import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { rows } from '../../core/tables.ts';
import { getDiskSignature } from '../../hardware/disk-signatures.ts';
import {
  checkDiskManageable,
  checkVolumeNotLocked,
  getDiskByNumber,
} from '../../windows/commands/disk-support.ts';
import { writeSignature } from '../disk-changes.ts';

export interface WriteDiskSignature {
  readonly type: 'writeDiskSignature';
  readonly node: string;
  readonly disk: number;
  /** Eight hexadecimal digits. */
  readonly signature: string;
}

/** Writes a disk's signature without changing its data (H-31). */
export const writeDiskSignature: CommandSpec<WriteDiskSignature> = {
  type: 'writeDiskSignature',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      disk: z.int().check(z.nonnegative()),
      signature: z.string(),
    }),
  prompt: 'dumpcfg /s <signature> <disk number>',
  query: (world, { node, disk, signature }) =>
    runChecks([
      () => rejectIf(!/^(?!0{8})[0-9a-f]{8}$/i.test(signature), 'signature.invalid', { signature }),
      () => checkDiskManageable(world, node, disk),
      () => rejectIf(!getDiskByNumber(world, disk).initialised, 'disk.notInitialised', { disk }),
      () => checkVolumeNotLocked(world, disk),
      () => {
        const other = rows(world, 'disk').find(
          (row) =>
            row.number !== disk && [getDiskSignature(row), row.mountedAs].includes(signature.toUpperCase()),
        );
        return rejectIf(other !== undefined, 'signature.taken', { signature, disk: other?.number ?? 0 });
      },
    ]),
  execute(tx, { node, disk, signature }) {
    const { id } = getDiskByNumber(tx.world, disk);
    writeSignature(tx, id, signature.toUpperCase());
    tx.emit('disk.signatureWritten', id, { node, disk, signature: signature.toUpperCase() });
  },
};
