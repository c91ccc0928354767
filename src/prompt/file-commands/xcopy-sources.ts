import { baseNameOf } from '#domain/selectors';
import { type FileError, type Folder, openFolder } from '../files/file-access.ts';
import { applyMask, createWildcardTest, hasWildcard, parentOf, resolveTypedPath } from '../files/paths.ts';
import type { SimulatedFile } from '../files/simulated-file.ts';
import type { ProgramContext } from '../prompt-types.ts';
import { toSelection } from './file-selection.ts';

/** A path, split into a folder and a pattern for the names of its files. */
export interface Source {
  readonly folder: Folder;
  readonly pattern: string;
}

/** A folder in the source tree, and the files to copy from it. */
export interface SourceFolder {
  readonly folder: Folder;
  /** The path below the top of the tree, with a leading backslash. It is empty for the top itself. */
  readonly below: string;
  readonly files: readonly SimulatedFile[];
}

export function openSource(context: ProgramContext, typed: string): Source | FileError {
  const folder = openFolder(context, typed);
  if (typeof folder !== 'string') return { folder, pattern: '*' };
  const path = resolveTypedPath(context.at, typed);
  if (folder !== 'noFolder' || typed.endsWith('\\') || !path.includes('\\')) return folder;
  const parent = openFolder(context, `${parentOf(path)}\\`);
  return typeof parent === 'string' ? parent : { folder: parent, pattern: baseNameOf(path) };
}

export const isSingleFile = ({ pattern }: Source): boolean => !hasWildcard(pattern);

const compareNames = (one: string, other: string): number =>
  one.toUpperCase() < other.toUpperCase() ? -1 : 1;

/** Lists the folders in the order in which they are copied. Mount points of unavailable disks are left out. */
export function listSourceFolders(
  context: ProgramContext,
  { folder, pattern }: Source,
  isRecursive: boolean,
  below = '',
): readonly SourceFolder[] {
  const matches = createWildcardTest(pattern);
  const files = folder
    .listFiles()
    .filter(({ name }) => matches(name))
    .toSorted((one, other) => compareNames(one.name, other.name));
  const nested = (isRecursive ? folder.subfolders : []).toSorted(compareNames).flatMap((name) => {
    const subfolder = openFolder(context, `${folder.path}\\${name}`);
    return typeof subfolder === 'string'
      ? []
      : listSourceFolders(context, { folder: subfolder, pattern }, true, `${below}\\${name}`);
  });
  return [{ folder, below, files }, ...nested];
}

/** Applies `/d` and `/u`, which compare each file with the one that it would replace. */
export function filterByDestination(
  source: SourceFolder,
  destination: Folder | FileError,
  mask: string,
  switches: readonly string[],
): SourceFolder {
  const existing = typeof destination === 'string' ? [] : destination.listFiles();
  const times = new Map(existing.map(({ name, writtenAt }) => [name.toLowerCase(), writtenAt]));
  const files = source.files.filter(({ name, writtenAt }) => {
    const time = times.get(applyMask(name, mask).toLowerCase());
    return time === undefined ? !switches.includes('u') : !switches.includes('d') || writtenAt > time;
  });
  return { ...source, files };
}

/** Drops everything after the first file that is in use. */
export function stopAtLockedFile(
  context: ProgramContext,
  [first, ...rest]: readonly SourceFolder[],
): readonly SourceFolder[] {
  if (first === undefined) return [];
  const [locked] = toSelection(context, first.folder, first.files, true).locked;
  if (locked === undefined) return [first, ...stopAtLockedFile(context, rest)];
  return [
    { ...first, files: first.files.slice(0, first.files.findIndex(({ name }) => name === locked) + 1) },
  ];
}
