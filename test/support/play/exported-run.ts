import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { compiledProgram } from '../class/compiled-program.ts';
import type { UiDriver } from './ui-driver.ts';

/** The output of `replay --json`. */
export interface ReplayOutput {
  readonly ok: boolean;
  readonly hash: string;
  readonly seed: number;
  readonly commands: number;
  readonly report: { readonly outcome: string; readonly lostUserMs: number; readonly medal: string };
}

/** Exports the run from the debrief and returns the file's path and recorded hash. */
export async function exportRun(driver: UiDriver): Promise<{ readonly path: string; readonly hash: string }> {
  const download = driver.page.waitForEvent('download');
  await driver.press(driver.page.getByRole('button', { name: 'Export run' }));
  const path = await (await download).path();
  const { hash } = JSON.parse(readFileSync(path, 'utf8')) as { hash: string };
  return { path, hash };
}

/** Replays a save from the command line, as an instructor would. */
export async function replayWithCli(path: string): Promise<ReplayOutput> {
  const args = [await compiledProgram(), 'sim', 'replay', path, '--json'];
  return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' })) as ReplayOutput;
}
