import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import type { Reason } from '../../core/reasons.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { backupDriveLetter, canWriteMedia, listComputerBackups, TAPE_MEDIA } from '../../windows/backups.ts';
import {
  checkNodeRunning,
  checkNoRunningJob,
  getNodeByName,
} from '../../windows/commands/computer-checks.ts';
import { startJob } from '../../windows/jobs.ts';
import type { BackupKind, JobOf } from '../../windows/world.ts';
import { listBackupContents, snapshotComputer } from '../computer-snapshot.ts';
import { isRunningAsClusterMember } from '../states.ts';

/** Backs up a computer to `media`, which is `Tape` or a file path such as `C:\Backup.bkf`. */
export interface BackUpNode {
  readonly type: 'backUpNode';
  readonly node: string;
  readonly kind: BackupKind;
  readonly media: string;
}

/**
 * Warns if the backup would be lost with the system disk, or would omit the cluster configuration because the
 * Cluster service is stopped.
 */
function warningsOf(world: World, { node, kind, media }: BackUpNode): readonly Reason[] {
  const { id, clusterMember } = getNodeByName(world, node);
  const onSystemDisk = backupDriveLetter(media) === 'C' && kind === 'asr';
  const withoutCluster = clusterMember && !isRunningAsClusterMember(world, id);
  return [
    ...(onSystemDisk ? [{ reason: 'backup.onSystemDisk', params: { node } } as const] : []),
    ...(withoutCluster ? [{ reason: 'backup.serviceStopped', params: { node } } as const] : []),
  ];
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    backUpNode: CommandPayload<BackUpNode>;
  }
}

/** Records the finished backup. It overwrites a file with the same name, but never a tape. */
export function finishBackUpNode(tx: Tx, job: JobOf<'backUpNode'>): string | null {
  const { node: name, kind, media } = job.payload;
  const node = getNodeByName(tx.world, name);
  if (!canWriteMedia(tx.world, node, media)) return 'backup.mediaMissing';
  const before = listComputerBackups(node);
  const set = {
    number: (before.at(-1)?.number ?? 0) + 1,
    backupKind: kind,
    media,
    madeAt: tx.world.now,
    floppy: false,
    contents: listBackupContents(tx.world, node, kind),
    saved: snapshotComputer(tx.world, node),
  };
  const kept = before.filter(
    (other) => media === TAPE_MEDIA || other.media.toLowerCase() !== media.toLowerCase(),
  );
  tx.patch('node', node.id, { backups: [...kept, set] });
  tx.emit('backup.made', node.id, { node: name, backupKind: kind, media });
  return null;
}

/**
 * Creates an Automated System Recovery backup, without its floppy disk, or a System State backup
 * (A-10).
 */
export const backUpNode: CommandSpec<BackUpNode> = {
  type: 'backUpNode',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      kind: z.enum(['asr', 'systemState']),
      media: z.string().check(z.minLength(1)),
    }),
  prompt: 'ntbackup backup systemstate /f "<path>"',
  query(world, command) {
    const { node, kind, media } = command;
    const result = runChecks([
      () => checkNodeRunning(world, node),
      () => rejectIf(backupDriveLetter(media) === undefined, 'backup.mediaInvalid', { media }),
      () =>
        rejectIf(!canWriteMedia(world, getNodeByName(world, node), media), 'backup.mediaMissing', { media }),
      () => checkNoRunningJob(world, node),
    ]);
    if (!result.ok) return result;
    const { asrBackupMs, systemStateBackupMs } = world.timing;
    const simSeconds = (kind === 'asr' ? asrBackupMs : systemStateBackupMs) / 1000;
    return { ok: true, warnings: warningsOf(world, command), simSeconds };
  },
  execute(tx, { type: _type, ...fields }) {
    const { asrBackupMs, systemStateBackupMs } = tx.world.timing;
    const isAsr = fields.kind === 'asr';
    startJob(
      tx,
      'backUpNode',
      getNodeByName(tx.world, fields.node).id,
      isAsr ? asrBackupMs : systemStateBackupMs,
      [
        'backup.shadowCopy',
        'backup.systemState',
        ...(isAsr ? ['backup.systemFiles' as const] : []),
        'backup.verify',
      ],
      fields,
    );
  },
};
