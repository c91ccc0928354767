import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { handbookPages } from '../../src/app/handbook/pages.ts';
import { axeViolations } from '../support/axe.ts';
import { pageProblems } from '../support/browser.ts';
import { clockAt, setSpeed } from '../support/play/controls.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { importRun } from '../support/screens/game-page.ts';
import { switchPageLanguage } from '../support/screens/screen-problems.ts';
import { sessionNearEvent, wonSession } from '../support/screens/session-fixtures.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';

async function open(hash: string): Promise<Page> {
  const page = await sharedDesktopPage(hash);
  return page;
}

/** Waits until the topic with this title is open and has focus. */
const waitForTopic = (page: Page, name: string) =>
  page.getByRole('article', { name, exact: true }).locator('h2:focus').waitFor();

/** Waits until a topic is open at an entry, which has focus and is in view. */
async function waitForEntry(page: Page, topic: string | RegExp, heading: string): Promise<void> {
  const entry = page.getByRole('article', { name: topic }).locator('dt:focus', { hasText: heading });
  const top = async () => (await entry.boundingBox())?.y;
  await expect.poll(top).toBeGreaterThan(0);
  await expect.poll(top).toBeLessThan(page.viewportSize()?.height ?? 0);
}

it('a search result opens a topic whose exercise links back to it', async () => {
  const page = await sharedDesktopPage('#/course');
  await page.getByRole('link', { name: 'Handbook', exact: true }).click();
  await page.getByRole('searchbox', { name: 'Search' }).fill('1049');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await waitForEntry(page, 'IP address and network name', 'ClusSvc 1049');
  await page.getByRole('link', { name: 'Start the exercise' }).press('Enter');
  const figures = () => page.getByRole('banner').textContent();
  await page.getByRole('button', { name: 'Run: 1.' }).waitFor();
  expect(await figures()).toMatch(/Affected users\D*500/i);
  await page.getByRole('button', { name: 'Run: 1.' }).press('Enter');
  await expect.poll(figures).toMatch(/Affected users\D*0/i);
  await page
    .getByRole('listitem')
    .filter({ hasText: /^1\..*Completed/ })
    .waitFor();
  await page.getByRole('link', { name: 'Back', exact: true }).click();
  await waitForTopic(page, 'IP address and network name');
  expect(pageProblems(page)).toEqual([]);
});

it('search finds symptoms, commands and error codes, and labels modern commands', async () => {
  const page = await open('#/handbook');
  const search = page.getByRole('searchbox', { name: 'Search' });
  const first = page.locator('.handbook-search li').first();
  await search.fill('Get-ClusterLog');
  await first.getByText('Modern versions').waitFor();
  await search.fill('error 1326');
  await first.getByText(/the password is incorrect/).waitFor();
  // The second search leads to a different entry on the page that is already open.
  for (const code of ['1722', '5']) {
    await search.fill(`error ${code}`);
    await first.getByRole('link').click();
    await waitForEntry(page, /error codes/i, `${code} (0x`);
  }
  await search.fill("node won't join");
  await first.getByRole('link').press('Enter');
  await waitForTopic(page, 'A node does not join the cluster');
  await search.fill('w32tm');
  await first.getByRole('link').press('Enter');
  await waitForEntry(page, 'Command reference', 'w32tm');
  await page.getByText('Syntax of w32tm').press('Enter');
  await page.getByRole('article').getByText('W32TM /RESYNC').waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('the glossary is searchable, and explains terms in a briefing and in a modal dialog', async () => {
  const page = await open('#/brief/01-first-cluster');
  const term = page.getByRole('button', { name: 'storage array', exact: true });
  const definition = page.getByRole('dialog', { name: 'storage array' });
  await term.press('Enter');
  await definition.getByText(/provides the shared disks/).waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await term.and(page.locator(':focus')).waitFor();

  await page.evaluate("location.hash = '#/course'");
  await importRun(page, wonSession());
  await page.getByRole('link', { name: 'Failover timeline' }).click();
  const handbook = page.getByRole('dialog', { name: 'Handbook' });
  await handbook.locator('.glossary-term').first().click();
  await handbook.locator('.glossary-popover:focus').waitFor();
  await page.keyboard.press('Escape');
  await handbook.locator('.glossary-term:focus').waitFor();
  await handbook.getByRole('link', { name: 'Glossary' }).click();
  await waitForTopic(page, 'Glossary');
  await handbook.getByRole('searchbox').fill('kvm');
  await handbook.locator('search').getByText('keyboard, video, and mouse (KVM)').waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('help for a console or an event opens over the run and pauses it', async () => {
  const page = await open('#/course');
  await importRun(page, sessionNearEvent('fault.struck', 180_000));
  const address = page.url();
  const desk = new DesktopDriver(page);
  await desk.openScreen('NODE2');
  await desk.start('Administrative Tools', 'Event Viewer');
  await setSpeed(page, '1×');
  const paused = clockAt(page, 'paused');
  await desk.press('Help on Event Viewer (F1)');
  await waitForTopic(page, 'Event logs');
  expect(await paused.count()).toBe(1);
  await desk.escape();
  await expect.poll(() => paused.count()).toBe(0);
  await setSpeed(page, 'Pause');

  await page.getByRole('row').filter({ hasText: '1135' }).first().dblclick();
  await desk.press('Help');
  await waitForTopic(page, 'Regroup');
  await page.getByRole('article').getByRole('link', { name: 'Arbitration' }).press('Enter');
  await waitForTopic(page, 'Arbitration');
  expect(await page.getByRole('link', { name: 'Start in a new tab' }).getAttribute('target')).toBe('_blank');
  await desk.escape();
  await page.getByRole('dialog', { name: 'Event Properties' }).locator('button:focus').waitFor();
  await desk.press('OK');

  await desk.start('Administrative Tools', 'Cluster Administrator');
  await desk.press('OK');
  await page.getByRole('treegrid').getByText('NODE1', { exact: true }).last().click();
  await page.keyboard.press('F1');
  await waitForTopic(page, 'Node states');
  expect(page.url()).toBe(address);
});

it('the dial-tone exercise runs to its end, and F1 follows the task in each console', async () => {
  const page = await sharedDesktopPage('#/handbook');
  await page.getByRole('searchbox', { name: 'Search' }).fill('dial tone');
  await page.locator('.handbook-search li').first().getByRole('link').press('Enter');
  const title = 'Recovery storage group and dial-tone recovery';
  await waitForTopic(page, title);
  await page.getByRole('heading', { level: 3, name: 'Dial-tone recovery' }).waitFor();
  expect(await page.getByRole('article').locator('ol').last().getByRole('listitem').count()).toBe(6);
  await page.getByRole('link', { name: 'Start the exercise' }).press('Enter');
  const runStep = async (step: number) => {
    await page.getByRole('button', { name: `Run: ${step}.` }).press('Enter');
    await expect.poll(() => page.locator('.try-completed').count()).toBe(step);
  };
  for (const step of [1, 2, 3, 4]) await runStep(step);

  const desk = new DesktopDriver(page);
  const expectHelp = async (topic: string) => {
    await page.keyboard.press('F1');
    await waitForTopic(page, topic);
    await desk.escape();
  };
  await desk.openScreen('A');
  await desk.start('All Programs', 'Microsoft Exchange', 'Exchange System Manager');
  const tree = page.getByRole('treegrid', { name: 'Organization' });
  await tree.getByText('First Storage Group', { exact: true }).click();
  await expectHelp('Storage groups and stores');
  await tree.getByText('Recovery Storage Group', { exact: true }).click();
  await expectHelp(title);

  await desk.start('All Programs', 'Accessories', 'System Tools', 'Backup');
  await desk.press('Advanced Mode');
  for (const [tab, topic] of [
    ['Welcome', 'Backup strategy'],
    ['Restore and Manage Media', 'Restoring an Exchange store'],
    ['Schedule Jobs', 'Backing up Exchange stores'],
  ] as const) {
    await desk.tab(tab);
    await expectHelp(topic);
  }
  await runStep(5);
  expect(pageProblems(page)).toEqual([]);
});

it('a debrief links to related handbook topics', async () => {
  const page = await open('#/course');
  await importRun(page, wonSession());
  const list = page.getByRole('region', { name: 'Related handbook topics' });
  await list.getByRole('link', { name: 'Failover timeline' }).press('Enter');
  await page.getByRole('img', { name: 'Failover stages' }).waitFor();
  await page.keyboard.press('Escape');
  await list.locator('a:focus').waitFor();
  expect(page.url()).toContain('#/debrief/');
});

it('diagram labels fit their boxes in both languages', async () => {
  const page = await open('#/handbook');
  const tooWide = `[...document.querySelectorAll('.drawing-body ~ text')]
    .filter((text) => text.getBBox().width > text.parentNode.firstChild.getBBox().width - 2)
    .map((text) => text.textContent)`;
  for (const language of ['en', 'de'] as const) {
    await switchPageLanguage(page, language);
    for (const { id } of handbookPages.filter(({ drawn }) => drawn !== undefined)) {
      await page.evaluate(`location.hash = '#/handbook/${id}'`);
      await page.locator(`[data-page=${id}] .drawing text`).first().waitFor();
      expect(await page.evaluate(tooWide), id).toEqual([]);
    }
  }
});
