import { z } from 'zod/mini';
import { judge, must, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec, FieldsOf } from '../../core/command-spec.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { backupNumbered, canReadMedia } from '../../windows/backups.ts';
import { theNode } from '../../windows/commands/computer-checks.ts';
import { atSetup } from '../../windows/commands/text-setup-support.ts';
import { startJob } from '../../windows/jobs.ts';
import type { JobOf } from '../../windows/world.ts';
import { putSavedComputer } from '../saved-computer.ts';

/** `floppy` and `media` are the backup numbers of the inserted ASR floppy disk and backup media. */
export interface RestoreNode {
  readonly type: 'restoreNode';
  readonly node: string;
  readonly floppy: number;
  readonly media: number;
}

/** Requires an ASR floppy disk and readable media from the same backup. */
function missingPart(world: World, { node: name, floppy, media }: FieldsOf<RestoreNode>): Refusal {
  const node = theNode(world, name);
  const disk = backupNumbered(node, floppy);
  const set = backupNumbered(node, media);
  return (
    refuseIf(disk?.floppy !== true, 'restore.noFloppy', { node: name }) ??
    refuseIf(set === undefined, 'backup.unknown', { node: name }) ??
    refuseIf(floppy !== media, 'restore.doesNotMatch', { node: name }) ??
    refuseIf(!canReadMedia(world, node, must(set)), 'restore.mediaUnreachable', { media: must(set).media })
  );
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    restoreNode: FieldsOf<RestoreNode>;
  }
}

/**
 * Restores the saved state and starts the computer. Its Cluster service rejoins automatically and receives
 * the current configuration.
 */
export function finishRestoreNode(tx: Tx, job: JobOf<'restoreNode'>): string | null {
  const command = job.payload;
  const missing = missingPart(tx.world, command);
  if (missing !== null) return missing.reason;
  const node = theNode(tx.world, command.node);
  putSavedComputer(tx, node, must(backupNumbered(node, command.media)).saved);
  tx.emit('backup.restored', node.id, { node: node.name, backupKind: 'asr' });
  tx.ask(`computer:${node.id}`, { type: 'SETUP_DONE' });
  return null;
}

/** Runs Automated System Recovery from text-mode Setup. This formats the system volume. */
export const restoreNode: CommandSpec<RestoreNode> = {
  type: 'restoreNode',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      floppy: z.int().check(z.nonnegative()),
      media: z.int().check(z.nonnegative()),
    }),
  place: 'Windows Setup ▸ F2 ▸ Automated System Recovery',
  query(world, command) {
    const verdict = judge([() => atSetup(world, command.node), () => missingPart(world, command)]);
    return verdict.ok ? { ...verdict, simSeconds: world.timing.restoreNodeMs / 1000 } : verdict;
  },
  execute(tx, { type: _type, ...fields }) {
    const { id } = theNode(tx.world, fields.node);
    startJob(
      tx,
      'restoreNode',
      id,
      tx.world.timing.restoreNodeMs,
      [
        'restore.prepare',
        'restore.formatDisk',
        'restore.copyFiles',
        'restore.readMedia',
        'restore.systemState',
        'restore.finish',
      ],
      fields,
    );
    tx.ask(`computer:${id}`, { type: 'SETUP' });
  },
};
