import type { ShellState } from '../prompt-types.ts';
import { expandMappedDrive } from './connections.ts';

/**
 * Resolves a path against the current directory of its drive. The result starts with a drive letter or with
 * `\\server`, and has no trailing backslash.
 */
export function resolveTypedPath(at: ShellState, typed: string): string {
  const isUnc = typed.startsWith('\\\\');
  const parts: string[] = [];
  for (const part of (isUnc ? typed : toAbsolutePath(at, typed)).split('\\')) {
    if (part === '..') parts.splice(Math.max(isUnc ? 2 : 1, parts.length - 1));
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `${isUnc ? '\\\\' : ''}${parts.join('\\')}`;
}

/** Resolves a path to the location that it stands for. A mapped drive is replaced with its share. */
export const resolveWindowsPath = (at: ShellState, typed: string): string =>
  expandMappedDrive(at, resolveTypedPath(at, typed));

function toAbsolutePath(at: ShellState, typed: string): string {
  const [, drive = driveOf(at.cwd), path = ''] = /^([a-z]:)?(.*)$/is.exec(typed) ?? [];
  return `${path.startsWith('\\') ? drive : currentDirectoryOn(at, drive)}\\${path}`;
}

/** Returns a path's drive, such as `C:`. */
export const driveOf = (path: string): string => path.slice(0, 2).toUpperCase();

/** The shell remembers a current directory for each drive. */
export function currentDirectoryOn({ cwd, otherDirectories = {} }: ShellState, drive: string): string {
  return driveOf(cwd) === driveOf(drive) ? cwd : (otherDirectories[driveOf(drive)] ?? `${driveOf(drive)}\\`);
}

export const parentOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf('\\')));

/** Formats a folder for display. Only the root of a drive ends with a backslash. */
export const formatFolder = (path: string): string => (path.length === 2 ? `${path}\\` : path);

export const hasWildcard = (name: string): boolean => /[*?]/.test(name);

/** Returns a case-insensitive test for a name pattern with the wildcards `*` and `?`. */
export function createWildcardTest(pattern: string): (name: string) => boolean {
  const source = (pattern === '*.*' ? '*' : pattern)
    .replaceAll(/[^\w*?]/g, '\\$&')
    .replaceAll(/\*+/g, '.*')
    .replaceAll('?', '.');
  const expression = new RegExp(`^${source}$`, 'i');
  return (name) => expression.test(name);
}

/** Applies a mask to the base name and the extension separately. `?` keeps one character, and `*` the rest. */
export function applyMask(name: string, mask: string): string {
  const split = (text: string) => /^(.*)\.([^.]*)$/.exec(text)?.slice(1) ?? [text];
  const [parts, masks] = [split(name), split(mask)];
  const originals = masks.length === 1 ? [name] : parts;
  return masks
    .map((part, index) => {
      const original = originals[index] ?? '';
      return part.replaceAll(/[*?]/g, (wildcard, at: number) =>
        wildcard === '*' ? original.slice(at) : original.charAt(at),
      );
    })
    .join('.');
}
