import { existsSync, readdirSync, statSync } from 'node:fs';
import { isAbsolute, join, relative } from 'node:path';

/** The folder in the ZIP file, which holds the launchers and the data. */
export const FOLDER_NAME = 'Cluster Room';
/** The part of the data folder that `Play.cmd` writes. */
const PROGRESS_FOLDER = 'progress';

export const toDataFolder = (folder: string): string => join(folder, 'data');

/** A folder that is missing, or that the user may not read, is empty. */
export function listNames(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}

export function isInside(path: string, folder: string): boolean {
  const below = relative(folder, path);
  return !below.startsWith('..') && !isAbsolute(below);
}

export const hasData = (folder: string): boolean => listNames(toDataFolder(folder)).length > 0;

/** Snapshots and custom levels count too, because the database can be the file that is missing. */
export const hasClasses = (folder: string): boolean =>
  listNames(toDataFolder(folder)).some((name) => name !== PROGRESS_FOLDER);

/** Returns the time of the last change to a folder's data, in epoch milliseconds. */
export function getLastUse(folder: string): number {
  const data = toDataFolder(folder);
  const times = listNames(data).map((name) => statSync(join(data, name), { throwIfNoEntry: false })?.mtimeMs);
  return Math.max(0, ...times.map((time) => time ?? 0));
}

/**
 * Finds the other Windows folders in some places, most recently used first. Extract All puts each one in a folder
 * that is named after its ZIP file, unless the user has chosen the destination.
 */
export function findOtherFolders(own: string, places: readonly string[]): readonly string[] {
  const candidates = places.flatMap((place) => [
    place,
    ...listNames(place).flatMap((name) => [join(place, name), join(place, name, FOLDER_NAME)]),
  ]);
  // On Windows, `relative` ignores case.
  const isSame = (a: string, b: string) => relative(a, b) === '';
  return candidates
    .filter((folder) => existsSync(join(folder, 'Teach.cmd')) && !isSame(folder, own))
    .filter((folder, index, all) => all.findIndex((other) => isSame(other, folder)) === index)
    .toSorted((a, b) => getLastUse(b) - getLastUse(a));
}
