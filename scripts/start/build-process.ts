import { fork } from 'node:child_process';
import { stripVTControlCharacters } from 'node:util';
import type { BuildMessage } from '../build.ts';

export interface BuildProgress {
  /** The steps that have finished. They run in parallel, so their order varies. */
  readonly finished: readonly string[];
  /** Present if the build has failed. It is empty if the process ended without reporting an error. */
  readonly error?: string;
}

/**
 * Builds the game in a child process, which keeps the server responsive. Calls `onProgress` immediately and
 * after each change. Resolves to whether the build succeeded.
 */
export function buildInChildProcess(onProgress: (progress: BuildProgress) => void): Promise<boolean> {
  const finished: string[] = [];
  let error = '';
  onProgress({ finished });
  return new Promise((resolve) => {
    fork(new URL('../build.ts', import.meta.url), ['game'])
      .on('message', (message: BuildMessage) => {
        if ('error' in message) error = stripVTControlCharacters(message.error);
        else finished.push(message.finished);
        onProgress({ finished });
      })
      .once('close', (exitCode) => {
        if (exitCode !== 0) onProgress({ finished, error });
        resolve(exitCode === 0);
      });
  });
}
