import { execFile } from 'node:child_process';
import type { AnswerKeyValidation } from '#exam';
import { exitCodes } from './output.ts';

const TIMEOUT_MS = 60_000;

/**
 * Validates a question's answer key in a child process, so that the class server is not blocked. Returns null
 * if the question does not exist.
 */
export function validateAnswerKeyInChildProcess(
  id: string,
  folder: string,
): Promise<AnswerKeyValidation | null> {
  const [program = ''] = process.argv.slice(1);
  const args = [
    ...process.execArgv,
    program,
    'sim',
    'items',
    '--keys-only',
    `--only=${id}`,
    `--data=${folder}`,
  ];
  return new Promise((resolve, reject) => {
    execFile(process.execPath, args, { timeout: TIMEOUT_MS }, (error, stdout) => {
      const code = error === null ? exitCodes.ok : error.code;
      if (code === exitCodes.badInput) return resolve(null);
      if (code !== exitCodes.ok && code !== exitCodes.notWon) return reject(error ?? new Error(stdout));
      const holds = code === exitCodes.ok;
      // Omit the last line, which is the summary.
      resolve({ holds, faults: holds ? [] : stdout.trim().split('\n').slice(0, -1) });
    });
  });
}
