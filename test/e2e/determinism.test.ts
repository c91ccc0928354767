import { fileURLToPath } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { build, type Rolldown } from 'vite';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { contentPlugin } from '../../scripts/vite/content-plugin.ts';
import { getFirstLevel } from '../levels/support.ts';
import { launchWithGpuCompositing, newPage, pageProblems } from '../support/browser.ts';
import { recordSolution } from '../support/determinism/record.ts';
import { replayStrategyNames } from '../support/determinism/replay-strategies.ts';

/**
 * Bundles the engine, the level and the stepping strategies into a script that defines the global
 * `determinism`.
 */
async function bundleForBrowser(): Promise<string> {
  const built = (await build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    plugins: [contentPlugin()],
    build: {
      write: false,
      lib: {
        entry: fileURLToPath(new URL('../support/determinism/main.ts', import.meta.url)),
        formats: ['iife'],
        name: 'determinism',
      },
    },
  })) as Rolldown.RolldownOutput[];
  const chunks = built.flatMap(({ output }) => output).filter((file) => file.type === 'chunk');
  expect(chunks).toHaveLength(1);
  return chunks[0]?.code ?? '';
}

/**
 * A run must not depend on the JavaScript runtime, because saves are shared and results are verified
 * elsewhere.
 */
describe('a log recorded in Node.js produces the same hash in Chromium', () => {
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    // Unlike `launchBrowser`, this leaves all of V8's compilers enabled.
    const [code, started] = await Promise.all([bundleForBrowser(), launchWithGpuCompositing()]);
    browser = started;
    page = await newPage(browser);
    await page.addScriptTag({ content: code });
  });
  afterAll(() => browser?.close());

  describe.each([11, 12, 13])('on seed %i', (seed) => {
    let run: ReturnType<typeof recordSolution>;
    beforeAll(() => {
      run = recordSolution(getFirstLevel(), seed);
    });

    it.each(replayStrategyNames)('%s', async (strategy) => {
      const call = [getFirstLevel().id, run, strategy].map((value) => JSON.stringify(value)).join(', ');
      expect(await page.evaluate(`determinism.reliveHere(${call})`)).toBe(run.hash);
      expect(pageProblems(page)).toEqual([]);
    });
  });

  it('but a different hash if the last command is delayed by one millisecond', async () => {
    const run = recordSolution(getFirstLevel(), 11);
    const late = run.log.with(-1, { ...run.log.at(-1), at: Number(run.log.at(-1)?.at) + 1 } as never);
    const call = [getFirstLevel().id, { ...run, log: late }, replayStrategyNames[0]].map((value) =>
      JSON.stringify(value),
    );
    expect(await page.evaluate(`determinism.reliveHere(${call.join(', ')})`)).not.toBe(run.hash);
  });
});
