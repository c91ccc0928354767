import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findDiskByLetter } from '../../core/tables.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import {
  checkDriveLetterValid,
  checkLetterFreeLocally,
  normalizeDriveLetter,
} from '../../windows/commands/disk-support.ts';
import { listNodesWithDiskMounted } from '../../windows/storage.ts';

export interface SetLocalDriveLetter {
  readonly type: 'setLocalDriveLetter';
  readonly node: string;
  /** The position of the drive in the computer's `localDrives`, starting at 0. */
  readonly drive: number;
  /** Empty to remove the letter. */
  readonly letter: string;
}

/** Changes a USB disk's letter. Windows offers the letters of cluster disks that another node owns (H-36). */
export const setLocalDriveLetter: CommandSpec<SetLocalDriveLetter> = {
  type: 'setLocalDriveLetter',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      drive: z.int().check(z.nonnegative()),
      letter: z.string(),
    }),
  prompt: 'diskpart: assign, remove',
  query(world, { node, drive, letter: text }) {
    const letter = normalizeDriveLetter(text);
    return runChecks([
      () => checkNodeRunning(world, node),
      () =>
        rejectIf(getNodeByName(world, node).localDrives?.[drive] === undefined, 'localDrive.unknown', {
          node,
        }),
      () => {
        const { id, localDrives = [] } = getNodeByName(world, node);
        if (letter === '' || localDrives[drive]?.letter === letter) return null;
        const shared = findDiskByLetter(world, letter);
        const isMounted = shared !== undefined && listNodesWithDiskMounted(world, shared.id).includes(id);
        return (
          checkDriveLetterValid(letter) ??
          checkLetterFreeLocally(world, node, letter) ??
          rejectIf(isMounted, 'letter.taken', { letter })
        );
      },
    ]);
  },
  execute(tx, { node, drive, letter: text }) {
    const { id, name, localDrives = [] } = getNodeByName(tx.world, node);
    const letter = normalizeDriveLetter(text);
    if (localDrives[drive]?.letter === letter) return;
    tx.patch('node', id, { localDrives: localDrives.with(drive, { letter }) });
    tx.emit('localDrive.letterChanged', id, { node: name, letter });
  },
};
