import { mergeRanges, type Range } from '#domain';
import { databaseLine } from '../databases/messages.ts';
import { toStreamingName } from '../files/exchange-files.ts';
import { type FileError, type Folder, findFiles, isUserFile, openFolder } from '../files/file-access.ts';
import { baseNameOf, parentOf, resolveWindowsPath } from '../files/paths.ts';
import type { SimulatedFile } from '../files/simulated-file.ts';
import type { ProgramContext, PromptOutputItem } from '../prompt-types.ts';

/** The most ranges that one engine command accepts. */
const MAX_RANGES = 1000;

/** Logs of one storage group. */
export interface SelectedLogs {
  readonly server: string;
  readonly storageGroup: string;
  readonly logs: readonly Range[];
}

/** A database, which always includes its streaming file, or a file such as a backup. */
export interface SelectedDataFile {
  readonly server: string;
  readonly path: string;
  /** The name that matched the pattern. It is the streaming file's name if only that file matched. */
  readonly matchedName: string;
  readonly names: readonly string[];
}

/** The files that match a path, grouped by the way in which they are moved or deleted. */
export interface FileSelection {
  readonly folder: Folder;
  /** The number of usable files that matched, counting the two files of a database separately. */
  readonly matchCount: number;
  readonly logs: readonly SelectedLogs[];
  readonly logNames: readonly string[];
  readonly dataFiles: readonly SelectedDataFile[];
  readonly textFiles: readonly SimulatedFile[];
  /** The logs that the Information Store has open. */
  readonly locked: readonly string[];
  /** The files that the operation does not support, such as checkpoint files. */
  readonly skipped: readonly string[];
}

function groupLogs(files: readonly SimulatedFile[]): readonly SelectedLogs[] {
  const logs = files.flatMap(({ origin }) => (origin?.kind === 'log' ? [origin] : []));
  return [...new Set(logs.map(({ group }) => group))].flatMap((group) => {
    const own = logs.filter((log) => log.group === group);
    const ranges = mergeRanges(own.map(({ generation }) => [generation, generation]));
    return Array.from({ length: Math.ceil(ranges.length / MAX_RANGES) }, (_, index) => ({
      server: own[0]?.evs.name ?? '',
      storageGroup: group.name,
      logs: ranges.slice(index * MAX_RANGES, (index + 1) * MAX_RANGES),
    }));
  });
}

function groupDataFiles(files: readonly SimulatedFile[]): readonly SelectedDataFile[] {
  const all = files.flatMap(({ name: matchedName, origin }) => {
    if (origin?.kind !== 'database' && origin?.kind !== 'other') return [];
    const name = baseNameOf(origin.path);
    const names = origin.kind === 'database' ? [name, toStreamingName(name)] : [name];
    return [{ server: origin.evs.name, path: origin.path, matchedName, names }];
  });
  return all.filter(({ path }, index) => all.findIndex((other) => other.path === path) === index);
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
  if (typeof folder === 'string') return folder;
  const isLocked = ({ origin }: SimulatedFile) => origin?.kind === 'log' && origin.isLocked;
  const isSupported = ({ origin, lines, name }: SimulatedFile) =>
    origin === undefined
      ? lines !== undefined && (isCopy || isUserFile(context, folder, name))
      : (isCopy ? ['log'] : ['log', 'database', 'other']).includes(origin.kind);
  const usable = files.filter((file) => isSupported(file) && !isLocked(file));
  return {
    folder,
    matchCount: usable.length,
    logs: groupLogs(usable),
    logNames: usable.filter(({ origin }) => origin?.kind === 'log').map(({ name }) => name),
    dataFiles: groupDataFiles(usable),
    textFiles: usable.filter(({ origin }) => origin === undefined),
    locked: files.filter(isLocked).map(({ name }) => name),
    skipped: files.filter((file) => !isSupported(file)).map(({ name }) => name),
  };
}

/** Lists the names of the files that an operation affects. */
export const listSelectedNames = ({ logNames, dataFiles, textFiles }: FileSelection): readonly string[] => [
  ...logNames,
  ...dataFiles.flatMap(({ names }) => names),
  ...textFiles.map(({ name }) => name),
];

/** Explains which files of a selection are left out. */
export function describeOmissions({ locked, skipped }: FileSelection): readonly PromptOutputItem[] {
  const names = `${skipped.slice(0, 5).join(', ')}${skipped.length > 5 ? ', ...' : ''}`;
  return [
    ...locked.map((path) => databaseLine('eseutil.logInUse', { path })),
    ...(skipped.length === 0 ? [] : [databaseLine('file.skipped', { names })]),
  ];
}
