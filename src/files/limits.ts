import type { TextFileError } from './decode-text.ts';

/** A file's maximum size and nesting depth. */
interface FileLimits {
  readonly bytes: number;
  readonly depth: number;
  /** Selects the advice for a file that is too large. Without it, the advice is to shorten the file. */
  readonly kind?: 'collection' | 'zip' | 'save' | 'progress' | 'evidence';
}

/**
 * Limits for level, plan and command files. The built-in files reach about 19 kB and a depth of 9.
 */
export const yamlLimits: FileLimits = { bytes: 512 * 1024, depth: 50 };
/** Limits for a YAML file of test scenarios or questions, which its author can split. */
export const collectionLimits: FileLimits = { ...yamlLimits, kind: 'collection' };
/** Limits for a ZIP archive of levels. */
export const zipLimits: FileLimits = { bytes: 8 * 1024 * 1024, depth: 0, kind: 'zip' };
/** Limits for JSON files. Progress and evidence files can contain several saves, so they may be larger. */
export const jsonLimits = {
  save: { bytes: 8 * 1024 * 1024, depth: 100, kind: 'save' },
  progress: { bytes: 256 * 1024 * 1024, depth: 100, kind: 'progress' },
  evidence: { bytes: 32 * 1024 * 1024, depth: 100, kind: 'evidence' },
} as const satisfies Readonly<Record<string, FileLimits>>;

/** Returns an error if the size exceeds the limit, or null. Call this before reading the file. */
export function findSizeError(bytes: number, { bytes: limit, kind }: FileLimits): TextFileError | null {
  if (bytes <= limit) return null;
  const params = { size: kilobytes(bytes), limit: kilobytes(limit), ...(kind && { cause: kind }) };
  return { line: 1, column: 1, code: 'file.large', params };
}

const kilobytes = (bytes: number): string => `${Math.ceil(bytes / 1024)} kB`;

const [quote, backslash, newline] = [0x22, 0x5c, 0x0a];
const openers = new Set([0x5b, 0x7b]);
const closers = new Set([0x5d, 0x7d]);

/**
 * Returns an error if brackets outside double quotes are nested too deeply, or null. Scans the text directly
 * because a recursive parser could overflow the stack.
 */
export function findNestingError(text: string, limit: number): TextFileError | null {
  let depth = 0;
  let isQuoted = false;
  let line = 1;
  let lineStart = 0;
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code === newline) {
      line += 1;
      lineStart = index + 1;
    } else if (isQuoted) {
      if (code === backslash) index += 1;
      else if (code === quote) isQuoted = false;
    } else if (code === quote) isQuoted = true;
    else if (closers.has(code)) depth = Math.max(0, depth - 1);
    else if (openers.has(code)) depth += 1;
    if (depth > limit) return { line, column: index - lineStart + 1, code: 'file.deep', params: { limit } };
  }
  return null;
}
