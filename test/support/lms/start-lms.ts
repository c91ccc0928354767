import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { FrameLocator, Page } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import { runClusterRoomCli } from '../../../src/cli/run.ts';
import { newPage, type PageOptions, workerBrowser } from '../browser.ts';
import { LmsServer } from './lms-server.ts';

/** Runs the `scorm` command and returns the package. */
export async function buildScormZip(...args: readonly string[]): Promise<Uint8Array> {
  const folder = mkdtempSync(join(tmpdir(), 'lms-'));
  const lines: string[] = [];
  const output = { line: (line: string) => lines.push(line), error: (line: string) => lines.push(line) };
  const code = await runClusterRoomCli(['scorm', ...args, '--out', join(folder, 'package.zip')], output);
  expect(code, lines.join('\n')).toBe(0);
  const bytes = readFileSync(join(folder, 'package.zip'));
  rmSync(folder, { recursive: true });
  return bytes;
}

/** Serves a package for one test, which fails if the game requests a file that the package lacks. */
export async function startLms(...args: readonly string[]): Promise<LmsServer> {
  const lms = new LmsServer(await buildScormZip(...args), args.includes('1.2') ? '1.2' : '2004');
  await lms.open();
  onTestFinished(() => {
    lms.close();
    expect(lms.missing).toEqual([]);
  });
  return lms;
}

/** Opens the LMS in a new browser context, as if on a different computer. */
export async function openLms(
  { url }: LmsServer,
  options?: PageOptions,
): Promise<{ readonly page: Page; readonly game: FrameLocator }> {
  const page = await newPage(await workerBrowser(), options);
  onTestFinished(() => page.context().close());
  await page.goto(url);
  return { page, game: page.frameLocator('iframe') };
}
