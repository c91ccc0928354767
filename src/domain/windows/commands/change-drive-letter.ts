import { z } from 'zod/mini';
import { judge, must, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { dismountLostStores } from '../../exchange/mail-paths.ts';
import { writeToVolume } from '../shared-volumes.ts';
import { theNode } from './computer-checks.ts';
import { driveLetter, freeLetter, mailUnderLetter, sharedUse, theDisk, usableDisk } from './disk-support.ts';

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
  place: 'Disk Management ▸ volume ▸ Change Drive Letter and Paths',
  prompt: 'diskpart: assign letter=<letter>',
  query(world, { node, disk, letter }) {
    const verdict = judge([
      () => usableDisk(world, node, disk),
      () => refuseIf(theDisk(world, disk).volume === null, 'disk.noVolume', { disk }),
      () => freeLetter(world, letter, disk),
    ]);
    if (!verdict.ok) return verdict;
    const isOther = theDisk(world, disk).volume?.letter !== driveLetter(letter);
    const lost = isOther ? mailUnderLetter(world, disk) : [];
    return { ...verdict, warnings: [...sharedUse(world, node, disk), ...lost] };
  },
  execute(tx, { node, disk, letter }) {
    const { id, volume } = theDisk(tx.world, disk);
    tx.patch('disk', id, { volume: { ...must(volume ?? undefined), letter: driveLetter(letter) } });
    writeToVolume(tx, theNode(tx.world, node).id, id);
    dismountLostStores(tx);
  },
};
