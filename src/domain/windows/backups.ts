import { findDiskByLetter } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { hasStoragePath, listNodesWithDiskMounted } from './storage.ts';
import type { BackupSet, ComputerNode } from './world.ts';

/** The media name for a tape backup. Any other media name is a file path. */
export const TAPE_MEDIA = 'Tape';

/** Matches an absolute backup file path and captures its drive letter. */
const BACKUP_PATH_PATTERN = /^([A-Z]):\\[^"*?<>|/:]*[^"*?<>|/:\\]$/i;

/** Returns a computer's backup sets, oldest first. */
export const listComputerBackups = (node: ComputerNode): readonly BackupSet[] => node.backups ?? [];

export function findBackupByNumber(node: ComputerNode, number: number): BackupSet | undefined {
  return listComputerBackups(node).find((set) => set.number === number);
}

/** Returns the latest Automated System Recovery (ASR) backup set, even if it has no floppy disk. */
export function findLatestAsrSet(node: ComputerNode): BackupSet | undefined {
  return listComputerBackups(node).findLast(({ backupKind }) => backupKind === 'asr');
}

/** Whether the computer has an ASR set that includes both the backup and the floppy disk. */
export function hasCompleteAsrSet(node: ComputerNode): boolean {
  return listComputerBackups(node).some(({ backupKind, floppy }) => backupKind === 'asr' && floppy);
}

/** Returns the drive letter of a backup file, null for tape, or undefined for an invalid media name. */
export function backupDriveLetter(media: string): string | null | undefined {
  if (media === TAPE_MEDIA) return null;
  return BACKUP_PATH_PATTERN.exec(media)?.[1]?.toUpperCase();
}

/** Whether the computer can write a backup here: to tape, its system disk or a mounted shared disk. */
export function canWriteMedia(world: World, node: ComputerNode, media: string): boolean {
  const drive = backupDriveLetter(media);
  if (drive === undefined) return false;
  if (drive === null || drive === 'C') return true;
  const disk = findDiskByLetter(world, drive);
  return disk !== undefined && listNodesWithDiskMounted(world, disk.id).includes(node.id);
}

/**
 * Whether the computer can read a backup set. Files on a failed system disk are lost, and a shared disk is
 * unreadable while another node has it mounted (L-41).
 */
export function canReadMedia(world: World, node: ComputerNode, { media }: BackupSet): boolean {
  const drive = backupDriveLetter(media);
  if (drive === null) return true;
  if (drive === undefined) return false;
  if (drive === 'C') return node.systemDisk === undefined;
  const disk = findDiskByLetter(world, drive);
  if (disk === undefined || !hasStoragePath(world, node.id, disk.id)) return false;
  return listNodesWithDiskMounted(world, disk.id).every((holder) => holder === node.id);
}
