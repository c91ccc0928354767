import type { Browser } from 'playwright-core';
import { beforeAll, describe, expect, inject, it } from 'vitest';
import { workerBrowser } from '../browser.ts';
import { lookAt } from './looker.ts';
import type { Walk } from './walks/walk.ts';

/**
 * Defines one test per tour. Each checks the tour's screens for layout and accessibility problems across
 * sizes and languages.
 */
export function lookAtScreens(walks: readonly Walk[]): void {
  describe('screen layout and accessibility across sizes and languages', () => {
    let browser: Browser;
    beforeAll(async () => {
      browser = await workerBrowser();
    });

    it.each(walks)('$name', async ({ run }) => {
      const problems: string[] = [];
      await run({
        browser,
        baseUrl: inject('baseUrl'),
        async look(page, screen, part) {
          problems.push(...(await lookAt(page, screen, part)));
        },
      });
      expect(problems).toEqual([]);
    });
  });
}
