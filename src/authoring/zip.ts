import { strToU8, unzipSync, zipSync } from 'fflate';
import { sizeFault, yamlLimits, zipLimits } from '#files';
import { err, ok, type Result } from '#kernel';
import type { LevelError } from '#levels';

/** A course has some dozens of levels with five files each. */
export const MOST_FILES = 500;

/** Whether a file can belong to a level: what else lies in a folder is left alone. */
export function isLevelFile(path: string): boolean {
  return /(?:^|\/)[^/.][^/]*\.ya?ml$/i.test(path) && !/(?:^|\/)(?:__MACOSX|\.[^/]*)\//.test(path);
}

/** The YAML files of a zip by their paths. What is too large or too much is refused before it is unpacked. */
export function readLevelZip(
  name: string,
  bytes: Uint8Array,
): Result<ReadonlyMap<string, Uint8Array>, LevelError> {
  const tooLarge = sizeFault(bytes.length, zipLimits);
  if (tooLarge !== null) return err({ file: name, path: '', ...tooLarge });
  const faults: LevelError[] = [];
  let count = 0;
  try {
    const unpacked = unzipSync(bytes, {
      filter({ name: path, originalSize }) {
        if (faults.length > 0 || !isLevelFile(pathOf(path))) return false;
        count += 1;
        const large = sizeFault(originalSize, yamlLimits);
        if (large !== null) faults.push({ file: pathOf(path), path: '', ...large });
        else if (count > MOST_FILES) faults.push(tooMany(name));
        return faults.length === 0;
      },
    });
    const [fault] = faults;
    if (fault !== undefined) return err(fault);
    return ok(new Map(Object.entries(unpacked).map(([path, file]) => [pathOf(path), file])));
  } catch {
    return err({ file: name, line: 1, column: 1, path: '', code: 'file.zip', params: {} });
  }
}

/** More files than anybody has who chose the folder that he meant. */
export function tooMany(name: string): LevelError {
  return { file: name, line: 1, column: 1, path: '', code: 'file.many', params: { limit: MOST_FILES } };
}

/** A zip with texts by their paths. */
export function writeLevelZip(files: ReadonlyMap<string, string>): Uint8Array<ArrayBuffer> {
  return new Uint8Array(zipSync(Object.fromEntries([...files].map(([path, text]) => [path, strToU8(text)]))));
}

/** Some programs of Windows write the paths in a zip with backslashes. */
const pathOf = (name: string): string => name.replaceAll('\\', '/');
