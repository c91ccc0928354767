import type {
  BackupContent,
  BackupKind,
  BackupSet,
  CommandOf,
  CommandResult,
  ComputerNode,
  Job,
  World,
} from '#domain';
import { listComputerBackups, rows, runningJobs } from '#domain/selectors';
import type { CommandRunner } from '../shared/use-commands.tsx';

/** The state and commands that the tabs and dialogs of the Backup utility share. */
export interface BackupContext {
  readonly world: World;
  /** The computer that runs Backup. */
  readonly computer: ComputerNode;
  readonly commands: CommandRunner;
}

/** The backup destination entered in a wizard or on the Backup tab. */
export interface BackupDestination {
  readonly mediaType: 'tape' | 'file';
  readonly path: string;
}

/** The initial destination: tape, with the file name that Windows proposes if the user switches to a file. */
export const defaultDestination: BackupDestination = { mediaType: 'tape', path: 'C:\\Backup.bkf' };

/** Returns the destination for a command's `media` value. `filePath` is proposed if the media is tape. */
export function toDestination(media: string | undefined, filePath: string): BackupDestination {
  const isTape = media === undefined || media === 'Tape';
  return isTape ? { mediaType: 'tape', path: filePath } : { mediaType: 'file', path: media };
}

/** Returns the `media` value for a command: `Tape` or the file path. */
export function getMediaName({ mediaType, path }: BackupDestination): string {
  return mediaType === 'tape' ? 'Tape' : path.trim();
}

/**
 * Builds the backup command. An empty path is sent as a space so that the engine rejects it as invalid media.
 */
export function buildBackupCommand(
  node: string,
  kind: BackupKind,
  destination: BackupDestination,
): CommandOf<'backUpNode'> {
  return { type: 'backUpNode', node, kind, media: getMediaName(destination) || ' ' };
}

/** Builds the command that cancels a job. It names the job only if the computer is running several. */
export function buildCancelCommand(
  world: World,
  computer: ComputerNode,
  job: Job,
): CommandOf<'cancelBackup'> {
  const command = { type: 'cancelBackup', node: computer.name } as const;
  return runningJobs(world, computer).length > 1 ? { ...command, job: job.id } : command;
}

/** A row on the Restore and Manage Media tab. */
export interface BackupSetRow {
  readonly id: string;
  readonly set: BackupSet;
}

/** Lists a computer's backup sets, newest first. */
export function listBackupSetRows(node: ComputerNode): readonly BackupSetRow[] {
  return listComputerBackups(node)
    .map((set) => ({ id: String(set.number), set }))
    .toReversed();
}

/** An ASR backup set and the name of the computer that it was created on. */
export interface AsrBackupRow extends BackupSetRow {
  readonly computer: string;
}

/** Lists every computer's ASR backup sets that have no floppy disk. */
export function listAsrBackupsWithoutFloppy(world: World): readonly AsrBackupRow[] {
  return rows(world, 'node').flatMap((node) =>
    listBackupSetRows(node)
      .filter(({ set }) => set.backupKind === 'asr' && !set.floppy)
      .map(({ id, set }) => ({ id: `${node.name}/${id}`, set, computer: node.name })),
  );
}

/** Returns the contents of a backup set in display order. The ASR floppy disk is not included. */
export function getBackupContents({ contents }: BackupSet): readonly BackupContent[] {
  return contents;
}

/** Returns the result of commands that run in parallel: the first rejection, or the longest duration. */
export function combineResults(results: readonly CommandResult[]): CommandResult {
  const accepted = results.filter((one) => one.ok);
  return (
    results.find((one) => !one.ok) ?? {
      ok: true,
      warnings: accepted.flatMap(({ warnings }) => warnings),
      simSeconds: Math.max(0, ...accepted.map(({ simSeconds }) => simSeconds ?? 0)),
    }
  );
}
