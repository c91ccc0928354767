import { strToU8, unzipSync, zipSync } from 'fflate';
import { findSizeError, yamlLimits, zipLimits } from '#files';
import { err, ok, type Result } from '#kernel';
import type { LevelError } from '#levels';

/** The maximum number of files in one import, enough for several dozen levels with five files each. */
export const MAX_FILES_PER_IMPORT = 500;

/** Whether the path is a YAML file, excluding hidden files and macOS metadata. */
export function isYamlFilePath(path: string): boolean {
  return /(?:^|\/)[^/.][^/]*\.ya?ml$/i.test(path) && !/(?:^|\/)(?:__MACOSX|\.[^/]*)\//.test(path);
}

/**
 * Extracts the YAML files from a ZIP archive, keyed by path. Size and count limits are checked before
 * extraction.
 */
export function readLevelZip(
  name: string,
  bytes: Uint8Array,
): Result<ReadonlyMap<string, Uint8Array>, LevelError> {
  const tooLarge = findSizeError(bytes.length, zipLimits);
  if (tooLarge !== null) return err({ file: name, path: '', ...tooLarge });
  const errors: LevelError[] = [];
  let count = 0;
  try {
    const unpacked = unzipSync(bytes, {
      filter({ name: path, originalSize }) {
        if (errors.length > 0 || !isYamlFilePath(normalizePath(path))) return false;
        count += 1;
        const large = findSizeError(originalSize, yamlLimits);
        if (large !== null) errors.push({ file: normalizePath(path), path: '', ...large });
        else if (count > MAX_FILES_PER_IMPORT) errors.push(createTooManyFilesError(name));
        return errors.length === 0;
      },
    });
    const [error] = errors;
    if (error !== undefined) return err(error);
    return ok(new Map(Object.entries(unpacked).map(([path, file]) => [normalizePath(path), file])));
  } catch {
    return err({ file: name, line: 1, column: 1, path: '', code: 'file.zip', params: {} });
  }
}

/** Creates the error for exceeding the file limit, which usually means that the wrong folder was selected. */
export function createTooManyFilesError(name: string): LevelError {
  return {
    file: name,
    line: 1,
    column: 1,
    path: '',
    code: 'file.many',
    params: { limit: MAX_FILES_PER_IMPORT },
  };
}

/** Creates a ZIP archive from text files keyed by path. */
export function writeLevelZip(files: ReadonlyMap<string, string>): Uint8Array<ArrayBuffer> {
  return new Uint8Array(zipSync(Object.fromEntries([...files].map(([path, text]) => [path, strToU8(text)]))));
}

/** Converts backslashes, which some Windows programs write in ZIP paths, to forward slashes. */
const normalizePath = (name: string): string => name.replaceAll('\\', '/');
