import { readFileSync, statSync } from 'node:fs';
import { relative, sep } from 'node:path';
import { decodeText, jsonLimits, nestingFault, sizeFault, type TextFault } from '#files';
import { err, type Result } from '#kernel';
import type { LevelError } from '#levels';

/** The text of a file in whatever encoding it was saved. */
export function readTextFile(
  path: string,
  limits: Parameters<typeof sizeFault>[1],
): Result<string, TextFault> {
  try {
    const tooLarge = sizeFault(statSync(path).size, limits);
    return tooLarge === null ? decodeText(readFileSync(path)) : err(tooLarge);
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    return err({ line: 1, column: 1, code: 'file.unreadable', params: { detail: code } });
  }
}

/** An error that concerns a whole file or folder. */
export function fileError(path: string, code: LevelError['code'], params: LevelError['params']): LevelError {
  return { file: shownPath(path), line: 1, column: 1, path: '', code, params };
}

/** The text of a file of JSON, a saved run without further words, which is small and flat enough to be opened. */
export function readJsonText(
  path: string,
  limits: Parameters<typeof sizeFault>[1] = jsonLimits.save,
): Result<string, LevelError> {
  const text = readTextFile(path, limits);
  const refuse = (fault: TextFault) => err({ file: shownPath(path), path: '', ...fault });
  if (!text.ok) return refuse(text.error);
  const tooDeep = nestingFault(text.value, limits.depth);
  return tooDeep === null ? text : refuse(tooDeep);
}

/** A path as people at the command line know it. */
export function shownPath(path: string): string {
  const shown = relative(process.cwd(), path) || path;
  return (shown.startsWith('..') ? path : shown).split(sep).join('/');
}
