import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { backupDriveLetter, canWriteMedia, findBackupByNumber } from '../../windows/backups.ts';
import {
  checkNodeExists,
  checkNodeRunning,
  checkNoRunningJob,
  getNodeByName,
} from '../../windows/commands/computer-checks.ts';
import { markFloppyWritten } from './write-recovery-floppy.ts';

/** Uses Backup on `node` to re-create the floppy disk for the ASR backup of `computer` numbered `backup`. */
export interface RecreateRecoveryFloppy {
  readonly type: 'recreateRecoveryFloppy';
  readonly node: string;
  readonly computer: string;
  readonly backup: number;
}

/** Requires an ASR backup that has no floppy disk and whose media `node` can access. */
function checkBackup(world: World, { node, computer, backup }: RecreateRecoveryFloppy): CheckResult {
  const reader = getNodeByName(world, node);
  const owner = getNodeByName(world, computer);
  const set = findBackupByNumber(owner, backup);
  if (set?.backupKind !== 'asr') return rejectIf(true, 'backup.unknown', { node: computer });
  const isOnOtherSystemDisk = backupDriveLetter(set.media) === 'C' && reader.id !== owner.id;
  return (
    rejectIf(set.floppy, 'backup.floppyWritten', { node: computer }) ??
    rejectIf(isOnOtherSystemDisk || !canWriteMedia(world, reader, set.media), 'restore.mediaUnreachable', {
      media: set.media,
    })
  );
}

/** Restores asr.sif and asrpnp.sif from the Repair folder of an ASR backup to a blank floppy disk. */
export const recreateRecoveryFloppy: CommandSpec<RecreateRecoveryFloppy> = {
  type: 'recreateRecoveryFloppy',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      computer: z.string().check(z.minLength(1)),
      backup: z.int().check(z.nonnegative()),
    }),
  query: (world, command) =>
    runChecks([
      () => checkNodeRunning(world, command.node),
      () => checkNodeExists(world, command.computer),
      () => checkBackup(world, command),
      () => checkNoRunningJob(world, command.node),
    ]),
  execute(tx, { computer, backup }) {
    const owner = getNodeByName(tx.world, computer);
    markFloppyWritten(tx, owner, assertDefined(findBackupByNumber(owner, backup)));
  },
};
