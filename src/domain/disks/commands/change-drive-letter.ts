import { z } from 'zod/mini';
import { assertDefined, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { dismountStoresWithMissingPaths } from '../../exchange/store-paths.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import {
  checkDiskManageable,
  checkDriveLetterAvailable,
  checkHasVolume,
  checkLetterFreeLocally,
  concurrentAccessWarnings,
  getDiskByNumber,
  listExchangeFilesOnDriveWarnings,
  normalizeDriveLetter,
} from '../../windows/commands/disk-support.ts';
import { mountAndWriteVolume } from '../shared-volumes.ts';

export interface ChangeDriveLetter {
  readonly type: 'changeDriveLetter';
  readonly node: string;
  readonly disk: number;
  readonly letter: string;
}

/**
 * Assigns a drive letter. The simulation stores one letter per disk, so the change applies to all computers
 * (L-44). This is also how a computer mounts a volume that was formatted elsewhere (L-57).
 */
export const changeDriveLetter: CommandSpec<ChangeDriveLetter> = {
  type: 'changeDriveLetter',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      disk: z.int().check(z.nonnegative()),
      letter: z.string(),
    }),
  prompt: 'diskpart: assign letter=<letter>',
  query(world, { node, disk, letter }) {
    const result = runChecks([
      () => checkDiskManageable(world, node, disk),
      () => checkHasVolume(world, disk),
      () => checkLetterFreeLocally(world, node, letter),
      () => checkDriveLetterAvailable(world, letter, disk),
    ]);
    if (!result.ok) return result;
    const letterChanges = getDiskByNumber(world, disk).volume?.letter !== normalizeDriveLetter(letter);
    const exchangeWarnings = letterChanges ? listExchangeFilesOnDriveWarnings(world, disk) : [];
    return { ...result, warnings: [...concurrentAccessWarnings(world, node, disk), ...exchangeWarnings] };
  },
  execute(tx, { node, disk, letter }) {
    const { id, volume } = getDiskByNumber(tx.world, disk);
    tx.patch('disk', id, {
      volume: { ...assertDefined(volume ?? undefined), letter: normalizeDriveLetter(letter) },
    });
    mountAndWriteVolume(tx, getNodeByName(tx.world, node).id, id);
    dismountStoresWithMissingPaths(tx);
  },
};
