import { existsSync, renameSync, rmdirSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { UsageError } from '#courseware/errors';
import { hasData, toDataFolder } from './folders.ts';

const LAUNCHERS = ['Play.cmd', 'Teach.cmd'];

/**
 * Moves an earlier folder's data to `own`, so that deleting the earlier folder loses nothing. One rename does it,
 * which cannot be interrupted halfway, and which Windows refuses while a server has the database open.
 */
export function moveData(earlier: string, own: string): UsageError | null {
  const [from, to] = [toDataFolder(earlier), toDataFolder(own)];
  const setAside = hasData(own) ? `${to}-replaced-${Date.now()}` : null;
  try {
    if (setAside !== null) renameSync(to, setAside);
    else if (existsSync(to)) rmdirSync(to);
    renameSync(from, to);
    return null;
  } catch (error) {
    if (setAside !== null && existsSync(setAside)) renameSync(setAside, to);
    const { code } = error as NodeJS.ErrnoException;
    return {
      message: `${from} cannot be moved (${code}). It has not been changed.`,
      remedy:
        code === 'EXDEV'
          ? `It is on a different drive. Extract the ZIP file to that drive, or move the data folder to ${own} yourself.`
          : `Close every other Cluster Room window, and start again. If that does not help, move the data folder to ${own} yourself.`,
    };
  }
}

/** Points an earlier folder's launchers to the new ones, so that a shortcut never starts without the classes. */
export function forwardLaunchers(earlier: string, own: string): void {
  for (const name of LAUNCHERS) {
    // The path is relative, because the letter of a USB drive changes.
    const target = `"%~dp0${relative(earlier, join(own, name)).replaceAll('%', '%%')}"`;
    const lines = [
      '@echo off',
      // The command interpreter reads a batch file in the console's code page.
      ...(/\P{ASCII}/u.test(target) ? ['chcp 65001 >nul'] : []),
      `if exist ${target} ${target} %*`,
      'echo Your classes were moved to a newer Cluster Room folder, which is no longer at',
      `echo ${target}.`,
      `echo Start ${name} in that folder.`,
      'pause',
      'exit /b 1',
    ];
    writeFileSync(join(earlier, name), lines.map((line) => `${line}\r\n`).join(''));
  }
}
