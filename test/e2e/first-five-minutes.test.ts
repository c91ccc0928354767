import { expect, inject, it } from 'vitest';
import { newPage, pageProblems, SMALL_LAPTOP, workerBrowser } from '../support/browser.ts';
import { activate } from '../support/learner/complete-module-part.ts';
import { listScreenContents } from '../support/learner/count-screen.ts';
import { LEARNER_SETUPS } from '../support/learner/learner-page.ts';
import { followCoach } from '../support/play/follow-coach.ts';

it('a new player gets from the title screen to a medal by keyboard', async () => {
  const page = await newPage(await workerBrowser(), { viewport: SMALL_LAPTOP });
  await page.clock.install();
  await page.goto(inject('baseUrl'));
  const setup = LEARNER_SETUPS.keyboard;
  await activate(page.getByRole('link', { name: 'Start now' }), setup);
  await activate(page.getByRole('button', { name: 'Enter the rack room' }), setup);
  await page.getByRole('region', { name: 'Coach' }).waitFor();
  // Screen readers announce the instruction, the shortcut key and the alternative to dragging.
  const spoken = page.locator('.coach-spoken[aria-live=polite]');
  await spoken.filter({ hasText: /Compare NODE2.*Drag a cable.*press F9.*Open wiring list/ }).waitFor();
  // Orca would skip a glossary term, which is a button.
  expect(await spoken.locator('*').count()).toBe(0);
  await page.getByRole('figure').getByText('EVS1 is the mail server').waitFor();
  const { controls, words } = await listScreenContents(page);
  expect(controls).toContain('Open wiring list');
  expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(15);
  expect(words).toContain('Drag');
  expect(words.length, words.join(' ')).toBeLessThanOrEqual(80);

  expect(await followCoach(page)).toMatch(/NODE2 · NIC1.*Plug in.*power/is);
  await page.getByText('Gold').first().waitFor();
  await page.getByRole('link', { name: /^Continue/ }).press('Enter');
  await page.getByRole('heading', { name: 'Active and passive nodes' }).waitFor();
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
