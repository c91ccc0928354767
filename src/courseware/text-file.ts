import { readFileSync, statSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { decodeText, findNestingError, findSizeError, jsonLimits, type TextFileError } from '#files';
import { err, type Result } from '#kernel';
import type { LevelError } from '#levels';
import { levelsRoot, productRoot } from './product-root.ts';

/** The built-in content is UTF-8, and detecting that would take longer than parsing it. */
const isBuiltIn = (path: string): boolean =>
  [levelsRoot, join(productRoot, 'items')].some((folder) => resolve(path).startsWith(folder + sep));

/** Reads a text file in any supported encoding. */
export function readTextFile(
  path: string,
  limits: Parameters<typeof findSizeError>[1],
): Result<string, TextFileError> {
  try {
    const tooLarge = findSizeError(statSync(path).size, limits);
    if (tooLarge !== null) return err(tooLarge);
    return decodeText(readFileSync(path), isBuiltIn(path) ? 'utf-8' : undefined);
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    return err({ line: 1, column: 1, code: 'file.unreadable', params: { detail: code } });
  }
}

/** An error that concerns a whole file or folder. */
export function createWholeFileError(
  path: string,
  code: LevelError['code'],
  params: LevelError['params'],
): LevelError {
  return { file: displayPath(path), line: 1, column: 1, path: '', code, params };
}

/** Reads a JSON file as text and enforces size and nesting limits. The default limits are those for saves. */
export function readJsonFileAsText(
  path: string,
  limits: Parameters<typeof findSizeError>[1] = jsonLimits.save,
): Result<string, LevelError> {
  const text = readTextFile(path, limits);
  const reject = (error: TextFileError) => err({ file: displayPath(path), path: '', ...error });
  if (!text.ok) return reject(text.error);
  const tooDeep = findNestingError(text.value, limits.depth);
  return tooDeep === null ? text : reject(tooDeep);
}

/** Formats a path with forward slashes, relative to the working directory if it is inside that directory. */
export function displayPath(path: string): string {
  const shown = relative(process.cwd(), path) || path;
  return (shown.startsWith('..') ? path : shown).split(sep).join('/');
}
