import type { Range } from '#domain';
import { mergeRanges } from '#domain/selectors';
import { databaseLine } from '../databases/messages.ts';
import { databaseInUseLine, isClusterDatabase, isLockedClusterDatabase } from '../files/cluster-database.ts';
import { type FileError, type Folder, findFiles, isUserFile, openFolder } from '../files/file-access.ts';
import { parentOf, resolveWindowsPath } from '../files/paths.ts';
import type { SimulatedFile } from '../files/simulated-file.ts';
import type { ProgramContext, PromptOutputItem } from '../prompt-types.ts';

/** The most ranges that one engine command accepts. */
const MAX_RANGES = 1000;

/** Logs of one storage group whose names follow one pattern. */
export interface SelectedLogs {
  readonly fields: {
    readonly server: string;
    readonly storageGroup: string;
    readonly logs: readonly Range[];
    readonly mask?: string;
  };
  readonly names: readonly { readonly name: string; readonly originalName: string }[];
}

/** A database, streaming or checkpoint file, or a file such as a backup. */
export interface SelectedDataFile {
  readonly server: string;
  readonly path: string;
}

/** The files that match a path, grouped by the way in which they are moved or deleted. */
export interface FileSelection {
  readonly folder: Folder;
  /** The names of the files that the operation affects. */
  readonly names: readonly string[];
  readonly logs: readonly SelectedLogs[];
  readonly dataFiles: readonly SelectedDataFile[];
  /** Text files and copies of the cluster database, which the shell itself writes. */
  readonly plainFiles: readonly SimulatedFile[];
  /** The files that the Information Store or a tool has open. */
  readonly locked: readonly string[];
  /** The files that the operation does not support, such as programs. */
  readonly skipped: readonly string[];
}

function groupLogs(files: readonly SimulatedFile[]): readonly SelectedLogs[] {
  const logs = files.flatMap(({ name, origin }) => (origin?.kind === 'log' ? [{ ...origin, name }] : []));
  const keyOf = ({ evs, group, mask }: (typeof logs)[number]) => [evs.name, group.name, mask].join('|');
  return [...new Map(logs.map((log) => [keyOf(log), log]))].flatMap(([key, { evs, group, mask }]) => {
    const names = logs.filter((log) => keyOf(log) === key);
    const ranges = mergeRanges(names.map(({ generation }) => [generation, generation]));
    const owner = { server: evs.name, storageGroup: group.name, ...(mask === undefined ? {} : { mask }) };
    return Array.from({ length: Math.ceil(ranges.length / MAX_RANGES) }, (_, index) => ({
      fields: { ...owner, logs: ranges.slice(index * MAX_RANGES, (index + 1) * MAX_RANGES) },
      names,
    }));
  });
}

/** Selects the files that match a path. A folder stands for all of its files. */
export function selectFiles(
  context: ProgramContext,
  typed: string,
  isCopy = false,
): FileSelection | FileError {
  const path = resolveWindowsPath(context.at, typed);
  const pattern = typeof openFolder(context, typed) === 'string' ? path : `${path}\\*`;
  const folder = openFolder(context, `${parentOf(pattern)}\\`);
  const files = findFiles(context, pattern);
  if (typeof files === 'string') return files;
  return typeof folder === 'string' ? folder : toSelection(context, folder, files, isCopy);
}

/** Groups some of a folder's files. */
export function toSelection(
  context: ProgramContext,
  folder: Folder,
  files: readonly SimulatedFile[],
  isCopy: boolean,
): FileSelection {
  const isLocked = ({ origin, name }: SimulatedFile) =>
    origin === undefined
      ? isLockedClusterDatabase(context.world, folder, name)
      : 'isLocked' in origin && origin.isLocked;
  const isSupported = ({ origin, lines, isHive, name }: SimulatedFile) =>
    origin === undefined
      ? (lines !== undefined || isHive === true) &&
        (isCopy || isUserFile(context, folder, name) || isClusterDatabase(folder, name))
      : origin.kind !== 'restoreEnvironment';
  const usable = files.filter((file) => isSupported(file) && !isLocked(file));
  return {
    folder,
    names: usable.map(({ name }) => name),
    logs: groupLogs(usable),
    dataFiles: usable.flatMap(({ origin }) =>
      origin?.kind === 'data' ? [{ server: origin.evs.name, path: origin.file.path }] : [],
    ),
    plainFiles: usable.filter(({ origin }) => origin === undefined),
    locked: files.filter(isLocked).map(({ name }) => name),
    skipped: files.filter((file) => !isSupported(file)).map(({ name }) => name),
  };
}

/** Explains which files of a selection are left out. */
export function describeOmissions({ folder, locked, skipped }: FileSelection): readonly PromptOutputItem[] {
  const names = `${skipped.slice(0, 5).join(', ')}${skipped.length > 5 ? ', ...' : ''}`;
  return [
    ...locked.map((path): PromptOutputItem => {
      if (isClusterDatabase(folder, path)) return databaseInUseLine(folder);
      return /\.(log|chk)$/i.test(path)
        ? databaseLine('eseutil.logInUse', { path })
        : { kind: 'reason', reason: 'file.inUse', params: { path } };
    }),
    ...(skipped.length === 0 ? [] : [databaseLine('file.skipped', { names })]),
  ];
}
