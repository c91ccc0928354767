import type { ShellState } from '../prompt-types.ts';

const folders: readonly string[] = ['c:', 'c:\\windows', 'c:\\windows\\cluster', 'c:\\windows\\system32'];

/** Resolves a path against the current directory. The result has a drive letter and no trailing backslash. */
export function resolveWindowsPath({ cwd }: ShellState, typed: string): string {
  const drive = cwd.slice(0, 2);
  const absolute = /^[a-z]:/i.test(typed)
    ? typed
    : typed.startsWith('\\')
      ? `${drive}${typed}`
      : `${cwd}\\${typed}`;
  const parts: string[] = [];
  for (const part of absolute.split('\\')) {
    if (part === '..') parts.splice(Math.max(1, parts.length - 1));
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return parts.join('\\');
}

/** Whether the folder exists on the simulated system drive. */
export function isFolder(path: string): boolean {
  return folders.includes(path.toLowerCase());
}
