import { execFile } from 'node:child_process';
import type { Proof } from '#exam';
import { exitCodes } from '../output.ts';

const PATIENCE_MS = 60_000;

/**
 * Validates a question's answer key in a child process, so that the class server is not blocked. Returns null
 * if the question does not exist.
 */
export function proveApart(id: string, folder: string): Promise<Proof | null> {
  const [program = ''] = process.argv.slice(1);
  const words = [...process.execArgv, program, 'sim', 'items', `--only=${id}`, `--data=${folder}`];
  return new Promise((done, failed) => {
    execFile(process.execPath, words, { timeout: PATIENCE_MS }, (error, said) => {
      const code = error === null ? exitCodes.ok : error.code;
      if (code === exitCodes.badInput) return done(null);
      if (code !== exitCodes.ok && code !== exitCodes.notWon) return failed(error ?? new Error(said));
      const holds = code === exitCodes.ok;
      // Omit the last line, which is the summary.
      done({ holds, faults: holds ? [] : said.trim().split('\n').slice(0, -1) });
    });
  });
}
