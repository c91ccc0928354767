import { assertDefined, rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findLatestAsrSet, listComputerBackups } from '../../windows/backups.ts';
import {
  checkNodeRunning,
  checkNoRunningJob,
  getNodeByName,
} from '../../windows/commands/computer-checks.ts';

/** Writes the floppy disk that completes an Automated System Recovery backup set. */
export interface WriteRecoveryFloppy {
  readonly type: 'writeRecoveryFloppy';
  readonly node: string;
}

/**
 * Writes the floppy disk for the latest ASR backup. It stores disk signatures and partition layouts.
 */
export const writeRecoveryFloppy: CommandSpec<WriteRecoveryFloppy> = {
  type: 'writeRecoveryFloppy',
  schema: () => singleNameCommandSchema('node'),
  place: 'Backup ▸ Automated System Recovery Wizard ▸ insert a floppy',
  query: (world, { node }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => rejectIf(findLatestAsrSet(getNodeByName(world, node)) === undefined, 'backup.noSet', { node }),
      () =>
        rejectIf(findLatestAsrSet(getNodeByName(world, node))?.floppy === true, 'backup.floppyWritten', {
          node,
        }),
      () => checkNoRunningJob(world, node),
    ]),
  execute(tx, { node }) {
    const row = getNodeByName(tx.world, node);
    const { number } = assertDefined(findLatestAsrSet(row));
    const backups = listComputerBackups(row).map((set) =>
      set.number === number ? { ...set, floppy: true } : set,
    );
    tx.patch('node', row.id, { backups });
    tx.emit('backup.floppyWritten', row.id, { node });
  },
};
