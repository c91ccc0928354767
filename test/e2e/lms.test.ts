import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import type { FrameLocator } from 'playwright-core';
import { expect, it } from 'vitest';
import type { CompactRun } from '#lms';
import { unpackSuspendEntries } from '../../src/app/lms/suspend-data.ts';
import { pageProblems } from '../support/browser.ts';
import type { LmsServer } from '../support/lms/lms-server.ts';
import { buildScormZip, openLms, startLms } from '../support/lms/start-lms.ts';
import { openWiringList, skipAhead } from '../support/play/controls.ts';

const readSuspendEntries = (lms: LmsServer) => unpackSuspendEntries(String(lms.stored?.cmi['suspend_data']));

const listStoredKeys = (lms: LmsServer) => readSuspendEntries(lms).map(({ key }) => key);

const core = (lms: LmsServer) =>
  lms.stored?.cmi['core'] as { readonly lesson_status: string; readonly score: { readonly raw: string } };

/** Checks that the package of a single level or exam links only to pages that it includes. */
async function expectOwnLinksOnly(game: FrameLocator, home: string, start: string): Promise<void> {
  await game.getByRole('button', { name: start }).waitFor();
  expect(await game.getByRole('link').allTextContents()).toEqual(['Skip to content', home, 'Settings']);
  await game.getByRole('link', { name: 'Settings' }).click();
  await game.getByRole('heading', { name: 'Settings' }).waitFor();
  await game.getByRole('link', { name: home }).click();
  await game.getByRole('button', { name: start }).waitFor();
}

it('the scorm command creates a SCORM 2004 package by default', async () => {
  const manifest = unzipSync(await buildScormZip('00-first-five-minutes'))['imsmanifest.xml'];
  expect(strFromU8(manifest ?? expect.fail())).toContain('<schemaversion>2004 4th Edition</schemaversion>');
});

it('a level started in an LMS resumes on another computer and reports its grade after an outage', async () => {
  const lms = await startLms('00-first-five-minutes', '--version', '1.2');
  const first = await openLms(lms);
  await expectOwnLinksOnly(first.game, 'Briefing', 'Enter the rack room');
  await first.game.getByRole('button', { name: 'Enter the rack room' }).click();
  await openWiringList(first.game);
  await first.game.getByRole('button', { name: 'Connect NODE2 · NIC1' }).click();
  await first.game.getByRole('listbox', { name: 'Connect to' }).selectOption({ label: 'LAN-SW1 · 3' });
  await first.page.keyboard.press('Enter');
  await first.game.getByText('1 of 2', { exact: true }).waitFor();
  await expect.poll(() => listStoredKeys(lms)).toContain('run:00-first-five-minutes');
  expect(core(lms)).toMatchObject({ lesson_status: 'incomplete', score: { raw: '' } });
  const crashed = first.page.waitForEvent('crash');
  first.page.goto('chrome://crash').catch(() => {});
  await crashed;

  const { page, game } = await openLms(lms);
  await game.getByRole('button', { name: 'Continue' }).click();
  await game.getByText('1 of 2', { exact: true }).waitFor();
  lms.isDown = true;
  await openWiringList(game);
  await game.getByRole('button', { name: 'Press the power button on NODE2' }).click();
  await game.getByText('has not received your latest result yet').waitFor();
  lms.isDown = false;
  await game.getByText('Your progress is saved on the learning platform.').waitFor();
  const debrief = game.getByRole('link', { name: 'View debrief' });
  while (!(await debrief.isVisible())) await skipAhead(game);
  await expect.poll(() => core(lms).lesson_status, { timeout: 60_000 }).toBe('passed');
  expect(core(lms).score.raw).toBe('100');
  expect(pageProblems(page).filter((problem) => !problem.includes('503'))).toEqual([]);
});

it('a retry from before the first action is a practice run that survives a reload', async () => {
  const lms = await startLms('00-first-five-minutes');
  const { page, game } = await openLms(lms);
  await game.getByRole('button', { name: 'Enter the rack room' }).click();
  await openWiringList(game);
  await game.getByRole('button', { name: 'Unplug NODE1 · NIC1', exact: true }).press('Enter');
  const debrief = game.getByRole('link', { name: 'View debrief' });
  while (!(await debrief.isVisible())) await skipAhead(game);
  await debrief.press('Enter');
  await game.getByRole('button', { name: 'Practice it (ungraded)' }).press('Enter');
  await game.getByText('This is a practice run').waitFor();
  await page.reload();
  await game.getByRole('button', { name: 'Continue' }).click();
  await game.getByText('This is a practice run').waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('a design challenge fits below the status bar, and is completed when its design is submitted', async () => {
  const lms = await startLms('59-design-inherited-cluster', '--version', '1.2');
  const { page, game } = await openLms(lms);
  await game.getByRole('button', { name: 'Enter the rack room' }).click();
  await game.getByRole('radio', { name: 'Design sheet' }).press('Space');
  await game.getByRole('checkbox', { name: 'NODE2' }).check();
  await game.getByRole('button', { name: 'Build and test' }).click();
  await game.getByText('In a design challenge, submit your design.').waitFor();
  await expect.poll(() => core(lms)).toMatchObject({ lesson_status: 'incomplete', score: { raw: '70' } });
  const overflow = () => game.locator('html').evaluate((html) => html.scrollHeight - html.clientHeight);
  await expect.poll(overflow).toBe(0);
  await game.getByRole('button', { name: 'Submit design' }).click();
  await game.getByRole('button', { name: 'Submit', exact: true }).click();
  await expect.poll(() => core(lms)).toMatchObject({ lesson_status: 'passed', score: { raw: '70' } });
  expect(pageProblems(page)).toEqual([]);
});

it.each(['1.2', '2004'] as const)(
  'a SCORM %s exam applies its pass mark and reports every question once',
  async (version) => {
    const lms = await startLms('clusters-in-brief', '--version', version, '--pass-mark', '85');
    const { page, game } = await openLms(lms);
    await game.getByText('To reach the passing score of 850, you must earn 82%').waitFor();
    await game.getByRole('button', { name: 'Start exam' }).click();
    await game.getByRole('button', { name: 'End exam' }).click();
    await game.getByRole('dialog').getByRole('button', { name: 'End exam' }).click();
    await game.getByText('The passing score is 850.').waitFor();
    expect(await game.getByText('Exam readiness').count()).toBe(0);
    const interactions = () => Object.values(lms.stored?.cmi['interactions'] ?? {});
    await expect.poll(interactions, { timeout: 30_000 }).toHaveLength(16);
    await page.reload();
    await game.getByRole('heading', { name: 'Previous results' }).waitFor();
    await game.getByRole('button', { name: 'Start exam' }).click();
    await game.getByRole('button', { name: 'End exam' }).click();
    await game.getByRole('dialog').getByRole('button', { name: 'End exam' }).click();
    await expect.poll(interactions, { timeout: 30_000 }).toHaveLength(32);
    expect(version === '1.2' ? core(lms).lesson_status : lms.stored?.cmi['success_status']).toBe('failed');
    expect(pageProblems(page)).toEqual([]);
  },
);

it('an exam with one sitting cannot be retaken, and a review shows only the recorded result', async () => {
  const lms = await startLms('clusters-in-brief', '--version', '1.2', '--one-sitting');
  const { page, game } = await openLms(lms);
  await expectOwnLinksOnly(game, 'Exam', 'Start exam');
  await game.getByRole('button', { name: 'Start exam' }).click();
  await game.getByRole('button', { name: 'End exam' }).click();
  await game.getByRole('dialog').getByRole('button', { name: 'End exam' }).click();
  await expect.poll(() => core(lms).lesson_status).toBe('failed');
  await page.reload();
  await game.getByText('You have taken the exam in this attempt.').waitFor();
  expect(await game.getByRole('button', { name: 'Start exam' }).isDisabled()).toBe(true);
  lms.mode = 'review';
  await page.reload();
  await game.getByRole('heading', { name: 'Your recorded result' }).waitFor();
  expect(await game.getByRole('main').getByRole('button').count()).toBe(0);
  expect(await game.getByText('attempts left').count()).toBe(0);
});

it('a plan package applies its lab options and limits the graded runs', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'lms-plan-'));
  const plan = join(folder, 'plan.yaml');
  writeFileSync(
    plan,
    'title: "R&D <on call>"\nactivities: [{ lab: 27-not-arrived, onYourOwn: true, attempts: 2 }]',
  );
  const lms = await startLms(plan, '--version', '2004');
  rmSync(folder, { recursive: true });
  const { page, game } = await openLms(lms);
  await game.getByRole('heading', { name: 'R&D <on call>' }).waitFor();
  await game.getByRole('table').getByRole('link').click();
  await game.getByText('The run ends after').waitFor();
  expect(await game.getByRole('heading', { name: 'Objectives' }).count()).toBe(0);
  await game.getByRole('button', { name: 'Enter the rack room' }).click();
  await game.getByRole('region', { name: 'Request' }).waitFor();
  const seeds: unknown[] = [];
  for (const used of [1, 2]) {
    await game.getByText(`Attempts used: ${used} of 2`).waitFor();
    const readSeed = () =>
      readSuspendEntries(lms)
        .map(({ value }) => (value as CompactRun)[3])
        .find(Boolean);
    await expect.poll(readSeed).toBeDefined();
    seeds.push(readSeed());
    await game.getByRole('button', { name: 'Menu' }).click();
    await game.getByRole('menuitem', { name: 'Restart level' }).click();
    await game.getByRole('dialog').getByRole('button', { name: 'Restart' }).click();
  }
  await game.getByText('You have used all attempts for this lab').waitFor();
  expect(seeds[0]).not.toBe(seeds[1]);
  expect(pageProblems(page)).toEqual([]);
});
