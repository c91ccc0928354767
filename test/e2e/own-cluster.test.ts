import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { describe, expect, inject, it } from 'vitest';
import { reloadAtRoute } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const field = (page: Page, row: string, label: string) =>
  page.getByRole('group', { name: row, exact: true }).getByLabel(label, { exact: true });

async function readDownload(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFileSync(await file.path(), 'utf8');
}

describe('your own cluster', () => {
  it('is described by keyboard, built, rehearsed on, exported, and kept', async () => {
    const page = await sharedGamePage('#/sandbox');
    await page.getByRole('link', { name: 'Describe your cluster' }).click();
    await page.getByLabel('Cluster name').fill('LONCLU01');
    await field(page, 'Node 1', 'Name').fill('LON-MBX-01');
    await field(page, 'Node 2', 'Name').fill('LON-MBX-02');
    await button(page, 'Add node').press('Enter');
    await page.keyboard.press('Tab');
    await page.keyboard.type('172.20.5.23');
    expect(await page.locator('figure svg[role=img]').getAttribute('aria-label')).toContain('LON-MBX-03');
    await field(page, 'Node 1', 'IP address').fill('172.20.5.23');
    await page.keyboard.press('Enter');
    await expect
      .poll(() => field(page, 'Node 3', 'IP address').and(page.locator(':focus[aria-invalid=true]')).count())
      .toBe(1);
    await page.getByText('The address 172.20.5.23 is used more than once.').waitFor();
    await field(page, 'Virtual server 1', 'Runs on').selectOption({ label: 'LON-MBX-02' });
    const problems = [...(await findScreenProblems(page, 'describe a cluster'))];
    await field(page, 'Node 1', 'IP address').fill('');
    await reloadAtRoute(page, inject('baseUrl'), '#/sandbox/describe');
    expect(await readDownload(page, 'Export YAML')).toMatch(/name: LON-MBX-03\n\s+address: 172\.20\.5\.23/);

    await button(page, 'Build cluster').press('Enter');
    await page.getByLabel('Target', { exact: true }).selectOption({ label: 'LON-MBX-02' });
    await button(page, 'Inject fault').click();
    const report = await readDownload(page, 'Export report');
    expect(report).toMatch(
      /Cluster report: LONCLU01.*172\.20\.5\.23.*Event: Fault: Power loss on LON-MBX-02/s,
    );

    await page.getByRole('link', { name: 'Your clusters' }).click();
    await page.getByRole('link', { name: 'Continue: LONCLU01' }).waitFor();
    problems.push(...(await findScreenProblems(page, 'your clusters')));
    await button(page, 'Delete: LONCLU01').click();
    await button(page, 'Undo').click();
    await page.getByRole('link', { name: 'Continue: LONCLU01' }).click();
    await button(page, 'Repair: Power loss: LON-MBX-02').waitFor();
    expect(problems).toEqual([]);
  });
});
