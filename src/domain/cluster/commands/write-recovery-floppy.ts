import { judge, must, nameOnly, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { backupsOf, newestRecoverySet } from '../../windows/backups.ts';
import { noJob, runningNode, theNode } from '../../windows/commands/computer-checks.ts';

/** Completes an Automated System Recovery backup set. */
export interface WriteRecoveryFloppy {
  readonly type: 'writeRecoveryFloppy';
  readonly node: string;
}

/**
 * Writes the floppy disk for the latest ASR backup. It stores disk signatures and partition layouts.
 */
export const writeRecoveryFloppy: CommandSpec<WriteRecoveryFloppy> = {
  type: 'writeRecoveryFloppy',
  schema: () => nameOnly('node'),
  place: 'Backup ▸ Automated System Recovery Wizard ▸ insert a floppy',
  query: (world, { node }) =>
    judge([
      () => runningNode(world, node),
      () => refuseIf(newestRecoverySet(theNode(world, node)) === undefined, 'backup.noSet', { node }),
      () =>
        refuseIf(newestRecoverySet(theNode(world, node))?.floppy === true, 'backup.floppyWritten', { node }),
      () => noJob(world, node),
    ]),
  execute(tx, { node }) {
    const row = theNode(tx.world, node);
    const { number } = must(newestRecoverySet(row));
    const backups = backupsOf(row).map((set) => (set.number === number ? { ...set, floppy: true } : set));
    tx.patch('node', row.id, { backups });
    tx.emit('backup.floppyWritten', row.id, { node });
  },
};
