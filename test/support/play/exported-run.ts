import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Hands } from './hands.ts';

/** The output of `replay --json`. */
export interface Replayed {
  readonly ok: boolean;
  readonly hash: string;
  readonly seed: number;
  readonly commands: number;
  readonly report: { readonly outcome: string; readonly lostUserMs: number; readonly medal: string };
}

/** Exports the run from the debrief and returns the file's path and recorded hash. */
export async function exportRun(hands: Hands): Promise<{ readonly path: string; readonly hash: string }> {
  const download = hands.page.waitForEvent('download');
  await hands.press(hands.page.getByRole('button', { name: 'Export run' }));
  const path = await (await download).path();
  const { hash } = JSON.parse(readFileSync(path, 'utf8')) as { hash: string };
  return { path, hash };
}

/** Replays a save from the command line, as an instructor would. */
export function replay(path: string): Replayed {
  const words = ['run', '--silent', 'sim', '--', 'replay', path, '--json'];
  return JSON.parse(execFileSync('npm', words, { encoding: 'utf8' })) as Replayed;
}
