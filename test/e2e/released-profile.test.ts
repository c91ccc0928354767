import { readFileSync } from 'node:fs';
import type { Browser } from 'playwright-core';
import { beforeAll, describe, expect, inject, it } from 'vitest';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { goAnew, importText, leaveBehind, visit } from '../support/screens/visitor.ts';

/** What a browser held after some evenings with the first release, and what that release wrote as a file of progress. */
const read = (name: string): string =>
  readFileSync(new URL(`../released/9/${name}.json`, import.meta.url), 'utf8');

describe('who has played the first release', () => {
  const baseUrl = inject('baseUrl');
  let browser: Browser;
  beforeAll(async () => {
    browser = await workerBrowser();
  });

  it('finds settings, medals, the running game and the debriefs', async () => {
    const page = await visit(browser, baseUrl);
    for (const [key, value] of Object.entries(JSON.parse(read('browser')) as Record<string, unknown>))
      await leaveBehind(page, key, value);
    await goAnew(page, baseUrl, '#/course');
    await page.getByText('Gold').first().waitFor();
    expect(await page.evaluate('document.documentElement.dataset.theme')).toBe('light');
    await goAnew(page, baseUrl, '#/play/04-first-virtual-server');
    await page.getByText('09:00:02', { exact: true }).waitFor();
    await goAnew(page, baseUrl, '#/debrief/07-three-and-one');
    await page.getByRole('slider', { name: 'Timeline' }).waitFor();
    await page.getByText('1,200.5').first().waitFor();
    expect(pageProblems(page)).toEqual([]);
    await page.context().close();
  });

  it('brings a file of progress along', async () => {
    const page = await visit(browser, baseUrl);
    await importText(page, read('progress'));
    await page.getByText('Your progress and 2 runs were imported.').waitFor();
    await goAnew(page, baseUrl, '#/course');
    await page.getByText('Gold').first().waitFor();
    await page.context().close();
  });
});
