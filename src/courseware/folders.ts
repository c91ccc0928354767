import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { findFileName, isYamlName, normalizeFileName } from '#files';
import { err, ok, type Result } from '#kernel';
import type { LevelError } from '#levels';
import { isClutter } from './clutter.ts';
import { createWholeFileError } from './text-file.ts';

/** Returns a folder's sorted entries, or an error if it is unreadable. A missing folder counts as empty. */
function listFolder(folder: string): Result<readonly string[], LevelError> {
  try {
    return ok(
      readdirSync(folder)
        .filter((name) => !isClutter(name))
        .sort(),
    );
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    return code === 'ENOENT'
      ? ok([])
      : err(createWholeFileError(folder, 'file.unreadable', { detail: code }));
  }
}

/** Returns a folder's sorted entries, or an empty list if the folder is missing or unreadable. */
export function listFolderEntries(folder: string): readonly string[] {
  const names = listFolder(folder);
  return names.ok ? names.value : [];
}

/**
 * Like `join`, but uses the spelling that the entry has on disk, so a folder copied from Windows works on
 * Linux.
 */
export const joinIgnoringCase = (folder: string, name: string): string =>
  join(folder, findFileName(listFolderEntries(folder), name) ?? name);

/**
 * Lists a folder's YAML files. Those named `.yaml` come first, so they take precedence over `.yml` copies.
 */
export const listYamlFiles = (folder: string): readonly string[] =>
  listFolderEntries(folder)
    .filter(isYamlName)
    .sort((a, b) => Number(b.endsWith('.yaml')) - Number(a.endsWith('.yaml')))
    .map((name) => join(folder, name));

/**
 * Returns errors for files that would be ignored because an editor added `.txt` or the folder is unreadable.
 */
export function findMisnamedFileErrors(
  folder: string,
  isWanted: (name: string) => boolean,
): readonly LevelError[] {
  const names = listFolder(folder);
  if (!names.ok) return [names.error];
  return names.value.flatMap((name) => {
    const meant = name.replace(/\.txt$/i, '');
    const isSkipped = isWanted(normalizeFileName(meant)) && findFileName(names.value, meant) === undefined;
    return isSkipped ? [createWholeFileError(join(folder, name), 'file.extension', { meant })] : [];
  });
}
