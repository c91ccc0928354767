import { z } from 'zod/mini';
import { computerChartId } from '../../core/charts.ts';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { canReadMedia, findBackupByNumber } from '../../windows/backups.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { checkReadyForTextSetup } from '../../windows/commands/text-setup-support.ts';
import { startJob } from '../../windows/jobs.ts';
import type { JobOf } from '../../windows/world.ts';
import { restoreComputerSnapshot } from '../computer-snapshot.ts';

/**
 * Restores a computer with ASR. `floppy` and `media` are the backup numbers of the inserted floppy disk and
 * backup media.
 */
export interface RestoreNode {
  readonly type: 'restoreNode';
  readonly node: string;
  readonly floppy: number;
  readonly media: number;
}

/** Requires an ASR floppy disk and readable media from the same backup. */
function checkRecoveryMedia(
  world: World,
  { node: name, floppy, media }: CommandPayload<RestoreNode>,
): CheckResult {
  const node = getNodeByName(world, name);
  const disk = findBackupByNumber(node, floppy);
  const set = findBackupByNumber(node, media);
  return (
    rejectIf(disk?.floppy !== true, 'restore.noFloppy', { node: name }) ??
    rejectIf(set === undefined, 'backup.unknown', { node: name }) ??
    rejectIf(floppy !== media, 'restore.doesNotMatch', { node: name }) ??
    rejectIf(!canReadMedia(world, node, assertDefined(set)), 'restore.mediaUnreachable', {
      media: assertDefined(set).media,
    })
  );
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    restoreNode: CommandPayload<RestoreNode>;
  }
}

/**
 * Restores the saved state and starts the computer. Its Cluster service rejoins automatically and receives
 * the current configuration.
 */
export function finishRestoreNode(tx: Tx, job: JobOf<'restoreNode'>): string | null {
  const command = job.payload;
  const rejection = checkRecoveryMedia(tx.world, command);
  if (rejection !== null) return rejection.reason;
  const node = getNodeByName(tx.world, command.node);
  restoreComputerSnapshot(tx, node, assertDefined(findBackupByNumber(node, command.media)).saved);
  tx.emit('backup.restored', node.id, { node: node.name, backupKind: 'asr' });
  tx.ask(computerChartId(node.id), { type: 'SETUP_DONE' });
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
  query(world, command) {
    const result = runChecks([
      () => checkReadyForTextSetup(world, command.node),
      () => checkRecoveryMedia(world, command),
    ]);
    return result.ok ? { ...result, simSeconds: world.timing.restoreNodeMs / 1000 } : result;
  },
  execute(tx, { type: _type, ...fields }) {
    const { id } = getNodeByName(tx.world, fields.node);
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
    tx.ask(computerChartId(id), { type: 'SETUP' });
  },
};
