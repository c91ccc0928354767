import { assertDefined, rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { Tx } from '../../core/tx.ts';
import { findLatestAsrSet, listComputerBackups } from '../../windows/backups.ts';
import {
  checkNodeRunning,
  checkNoRunningJob,
  getNodeByName,
} from '../../windows/commands/computer-checks.ts';
import type { BackupSet, ComputerNode } from '../../windows/world.ts';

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
    markFloppyWritten(tx, row, assertDefined(findLatestAsrSet(row)));
  },
};

/** Records that a computer's ASR backup set now has a floppy disk. */
export function markFloppyWritten(tx: Tx, node: ComputerNode, { number }: BackupSet): void {
  const backups = listComputerBackups(node).map((set) =>
    set.number === number ? { ...set, floppy: true } : set,
  );
  tx.patch('node', node.id, { backups });
  tx.emit('backup.floppyWritten', node.id, { node: node.name });
}
