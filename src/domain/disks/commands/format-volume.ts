import { z } from 'zod/mini';
import { addDelay } from '#kernel';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import type { JobId } from '../../core/ids.ts';
import type { Reason } from '../../core/reasons.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import {
  checkDiskManageable,
  checkDriveLetterAvailable,
  checkLetterFreeLocally,
  checkNotClusterDisk,
  checkQuorumLogNotOpen,
  checkVolumeNotLocked,
  concurrentAccessWarnings,
  getDiskByNumber,
  normalizeDriveLetter,
} from '../../windows/commands/disk-support.ts';
import {
  canModifyDisk,
  findActiveDiskDependent,
  findDiskResource,
  isDiskVisible,
} from '../../windows/storage.ts';
import { volumeAccessPath } from '../../windows/volumes.ts';
import type { JobOf } from '../../windows/world.ts';
import { eraseVolumeContents, mountAndWriteNewVolume } from '../shared-volumes.ts';
import { checkMountPath, resolveMountPoint } from './mount-support.ts';

export interface FormatVolume {
  readonly type: 'formatVolume';
  readonly node: string;
  readonly disk: number;
  readonly fileSystem: 'NTFS' | 'FAT32';
  readonly label: string;
  /** The drive letter. Empty if the volume uses a mount point instead. */
  readonly letter: string;
  /** The mount point: a folder on another shared disk, such as `S:\Logs` (L-14). */
  readonly mountPath?: string;
}

const MAX_LABEL_LENGTH = { NTFS: 32, FAT32: 11 } as const;

function checkVolumeLabel({ label, fileSystem }: FormatVolume): CheckResult {
  const longest = MAX_LABEL_LENGTH[fileSystem];
  return (
    rejectIf(label.length > longest, 'name.tooLong', { longest }) ??
    rejectIf(/[*?/\\|.,;:+=[\]<>"]/.test(label), 'name.invalidCharacters', { name: label })
  );
}

/** Checks that the volume will have an available drive letter or a new or existing mount point (L-14). */
function checkMountLocation(world: World, { node, disk, letter, mountPath }: FormatVolume): CheckResult {
  if (letter !== '')
    return checkDriveLetterAvailable(world, letter, disk) ?? checkLetterFreeLocally(world, node, letter);
  if (mountPath !== undefined) return checkMountPath(world, node, mountPath, disk);
  const keepsMountPoint = getDiskByNumber(world, disk).volume?.mountedAt !== undefined;
  return keepsMountPoint ? null : checkDriveLetterAvailable(world, letter, disk);
}

/** Allows a cluster disk to be formatted only in maintenance mode, with NTFS, and while it is unused (H-11). */
function checkClusterDiskFormattable(world: World, { node, disk, fileSystem }: FormatVolume): CheckResult {
  const resource = findDiskResource(world, getDiskByNumber(world, disk).id);
  if (resource?.maintenance !== true) return checkNotClusterDisk(world, node, disk);
  const dependent = findActiveDiskDependent(world, resource);
  return (
    checkQuorumLogNotOpen(world, disk) ??
    rejectIf(dependent !== undefined, 'resource.notOffline', { resource: dependent?.name ?? '' }) ??
    rejectIf(fileSystem !== 'NTFS', 'volume.notNtfs', { disk, fileSystem })
  );
}

/** Warns about data loss, access from other computers and file systems that a cluster cannot use. */
function warningsOf(world: World, { node, disk, fileSystem }: FormatVolume): readonly Reason[] {
  const { volume } = getDiskByNumber(world, disk);
  const warnings: Reason[] = [...concurrentAccessWarnings(world, node, disk)];
  const isUnformatted =
    volume?.fileSystem === 'RAW' && volumeAccessPath(world, getDiskByNumber(world, disk)) === '';
  if (volume !== null && !isUnformatted)
    warnings.push({
      reason: 'disk.alreadyFormatted',
      params: { disk, volume: volumeAccessPath(world, getDiskByNumber(world, disk)) },
    });
  if (fileSystem !== 'NTFS') warnings.push({ reason: 'volume.notNtfs', params: { disk, fileSystem } }); // L-32
  return warnings;
}

/** Creates and formats a volume that fills the disk. Any existing volume is erased. */
export const formatVolume: CommandSpec<FormatVolume> = {
  type: 'formatVolume',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      disk: z.int().check(z.nonnegative()),
      fileSystem: z.enum(['NTFS', 'FAT32']),
      label: z.string(),
      letter: z.string(),
      mountPath: z.optional(z.string()),
    }),
  query(world, command) {
    const { node, disk } = command;
    const result = runChecks([
      () => checkDiskManageable(world, node, disk),
      () => rejectIf(!getDiskByNumber(world, disk).initialised, 'disk.notInitialised', { disk }),
      () => checkClusterDiskFormattable(world, command),
      () => checkVolumeNotLocked(world, disk),
      () => checkMountLocation(world, command),
      () => checkVolumeLabel(command),
    ]);
    if (!result.ok) return result;
    return { ok: true, warnings: warningsOf(world, command), simSeconds: world.timing.formatVolumeMs / 1000 };
  },
  execute(tx, { node: name, disk, fileSystem, label, letter, mountPath }) {
    const node = getNodeByName(tx.world, name);
    const id: JobId = `job:${tx.nextNumber()}`;
    const { now, timing } = tx.world;
    tx.put('job', id, {
      id,
      jobKind: 'formatVolume',
      node: node.id,
      startedAt: now,
      endsAt: addDelay(now, timing.formatVolumeMs),
      steps: [{ code: 'formatting', at: now }],
      state: 'running',
      payload: {
        node: name,
        disk,
        fileSystem,
        label,
        letter: normalizeDriveLetter(letter),
        ...(mountPath === undefined ? {} : { mountPath }),
      },
    });
    tx.emit('job.started', id, { job: id, jobKind: 'formatVolume', node: node.name });
    tx.schedule('jobs', { type: 'JOB_DONE', job: id }, timing.formatVolumeMs, id);
  },
};

declare module '../../windows/world.ts' {
  interface JobPayloads {
    formatVolume: CommandPayload<FormatVolume>;
  }
}

/**
 * Completes a format job by replacing the volume and mounting the new one. Returns null or a failure code.
 */
export function finishFormatVolume(tx: Tx, job: JobOf<'formatVolume'>): string | null {
  const fields = job.payload as CommandPayload<FormatVolume>;
  const { disk: number, fileSystem, label, letter, mountPath } = fields;
  const disk = getDiskByNumber(tx.world, number);
  if (!isDiskVisible(tx.world, job.node, disk.id)) return 'diskNotFound';
  const isClusterDisk = findDiskResource(tx.world, disk.id) !== undefined;
  if (isClusterDisk && (fileSystem !== 'NTFS' || !canModifyDisk(tx.world, job.node, disk.id)))
    return 'diskHeldByCluster';
  if (mountPath !== undefined && checkMountPath(tx.world, fields.node, mountPath, number) !== null)
    return 'mountHostGone';
  const mountedAt = mountPath === undefined ? disk.volume?.mountedAt : resolveMountPoint(tx.world, mountPath);
  const offsetKb = disk.volume?.offsetKb;
  const volume = {
    fileSystem,
    label,
    letter,
    ...(offsetKb === undefined ? {} : { offsetKb }),
    ...(mountedAt === undefined ? {} : { mountedAt }),
  };
  eraseVolumeContents(tx, disk.id);
  tx.patch('disk', disk.id, { volume });
  tx.emit('volume.formatted', disk.id, {
    disk: number,
    volume: volumeAccessPath(tx.world, tx.get('disk', disk.id)),
    label,
  });
  mountAndWriteNewVolume(tx, job.node, disk.id);
  return null;
}
