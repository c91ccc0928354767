// Indexes the user's files, so that a script that writes thousands of them does not search the list each time.
import type { ShellState, UserFile } from '../prompt-types.ts';

type Files = ShellState['files'];

interface FileIndex {
  readonly byPath: Map<string, UserFile>;
  /** The folders and share connections. */
  readonly places: Set<UserFile>;
  /** The characters in all names and lines. */
  length: number;
}

const NO_FILES: readonly UserFile[] = [];
const indexes = new WeakMap<readonly UserFile[], FileIndex>();

const toPath = (folder: string, name: string): string => `${folder}\n${name.toLowerCase()}`;

export const measureLines = (lines: readonly string[]): number =>
  lines.reduce((sum, { length }) => sum + length + 1, 0);

function add(index: FileIndex, file: UserFile): void {
  index.byPath.set(toPath(file.folder, file.name), file);
  if (file.kind === 'folder' || file.kind === 'connection') index.places.add(file);
  index.length += measureLines([file.name]) + measureLines(file.lines);
}

function getIndex(files: Files = NO_FILES): FileIndex {
  const known = indexes.get(files);
  if (known !== undefined) return known;
  const index: FileIndex = { byPath: new Map(), places: new Set(), length: 0 };
  for (const file of files) add(index, file);
  indexes.set(files, index);
  return index;
}

export const findEntry = (files: Files, folder: string, name: string): UserFile | undefined =>
  getIndex(files).byPath.get(toPath(folder, name));

export const listPlaces = (
  files: Files,
  kind: 'folder' | 'connection',
  folder: string,
): readonly UserFile[] =>
  [...getIndex(files).places].filter((one) => one.kind === kind && one.folder === folder);

export const measureFiles = (files: Files): number => getIndex(files).length;

/** Returns the files with an entry added or replaced. The new list takes over the index of the old one. */
export function withEntry(files: Files, file: UserFile): readonly UserFile[] {
  const before = files ?? NO_FILES;
  const index = getIndex(before);
  const replaced = findEntry(before, file.folder, file.name);
  const after = (replaced ? before.toSpliced(before.lastIndexOf(replaced), 1) : before).concat(file);
  if (replaced) {
    index.places.delete(replaced);
    index.length -= measureLines([replaced.name]) + measureLines(replaced.lines);
  }
  add(index, file);
  indexes.delete(before);
  indexes.set(after, index);
  return after;
}
