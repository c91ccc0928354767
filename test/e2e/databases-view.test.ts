import type { Page } from 'playwright-core';
import { expect, inject, it } from 'vitest';
import { minutes } from '#kernel';
import { createSession } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { operateDatabases } from '../support/backup-template.ts';
import { pageProblems } from '../support/browser.ts';
import { chooseFrom } from '../support/play/controls.ts';
import { importText } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const select = (page: Page, field: string, label: string) =>
  page.getByLabel(field, { exact: true }).selectOption({ label });
const waitForWall = (page: Page, text: RegExp) =>
  page.locator('.cluster-display > p').filter({ hasText: text }).waitFor({ state: 'attached' });

it('shows the logs filling their drive while the tape drive is broken', async () => {
  const page = await sharedGamePage('#/sandbox/backups');
  await waitForWall(page, /Last full backup 10 h/);
  await chooseFrom(page, 'speed', 'Skip 1 hour');
  await waitForWall(page, /Last full backup 11 h/);
  await select(page, 'Target', 'EVS1');
  await select(page, 'Fault', 'Tape drive failure');
  await button(page, 'Inject fault').click();
  await chooseFrom(page, 'speed', 'Skip 7 days');
  await page.getByText('Monitoring: Low disk space').first().waitFor();
  await waitForWall(page, /running out of space.*EVS1 backup\. Failed/);
  await select(page, 'Fault', 'Damaged database');
  await select(page, 'Store', 'Public Folder Store (EVS1) · First Storage Group');
  await button(page, 'Inject fault').press('Enter');
  await waitForWall(page, /Public Folder Store \(EVS1\)\. Dismounted: database damaged/);
  expect(await findScreenProblems(page, 'sandbox-backups')).toEqual([]);
  expect(pageProblems(page)).toEqual([]);
});

it('reports the recovery time and the missing mail in the debrief', async () => {
  const level = getBuiltInLevel('06-somebody-elses-cluster');
  const run = operateDatabases(createSession({ level, seed: 7 }));
  run.inject('storeDamaged');
  run.wait(minutes(4));
  run.mountDialTone();
  run.wait(minutes(6));
  const page = await sharedGamePage('#/course');
  await importText(page, JSON.stringify(run.session.save()));
  await page.getByRole('banner').locator('.top-short', { hasText: 'Empty' }).waitFor();
  await page.goto(`${inject('baseUrl')}#/debrief/${level.id}`);
  const card = page.getByRole('region', { name: 'Recovery time and lost mail' });
  expect(await card.textContent()).toMatch(
    /send and receive4 min 00 s.*all their mailNot reached.*lacks all of its earlier mail.*counts as 30%/,
  );
  expect(await page.getByRole('region', { name: 'Recovery metrics' }).textContent()).toMatch(
    /recovery time4 min 00 s.*RTO.*An entire database.*RPO.*\(MTTR\)4 min 00 s/,
  );
  await card.scrollIntoViewIfNeeded();
  expect(await findScreenProblems(page, 'debrief-recovery')).toEqual([]);
});
