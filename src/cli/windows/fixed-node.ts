import { copyFileSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { hasClasses, listNames } from './folders.ts';

/** Returns the `node.exe` with which version 1.1.0 served this folder's classes, and which its firewall rule names. */
export function findOriginalNode(folder: string): string | undefined {
  if (!hasClasses(folder)) return undefined;
  return listNames(folder)
    .filter((name) => name.startsWith('app-'))
    .filter((name) => !existsSync(join(folder, name, 'program', 'cli', 'windows-launcher.js')))
    .map((name) => join(folder, name, 'node.exe'))
    .find(existsSync);
}

/** Makes `target` a copy of this version's Node.js. Returns false if that is not possible. */
export function installNode(bundled: string, target: string): boolean {
  const [next, previous] = [`${target}.new`, `${target}.old`];
  try {
    if (existsSync(target) && readFileSync(target).equals(readFileSync(bundled))) return true;
    mkdirSync(dirname(target), { recursive: true });
    copyFileSync(bundled, next);
    // Windows can rename a running program, but cannot replace it.
    if (existsSync(target)) renameSync(target, previous);
    renameSync(next, target);
  } catch {
    return false;
  }
  try {
    rmSync(previous, { force: true });
  } catch {
    // It is still running. The next update replaces it.
  }
  return true;
}
