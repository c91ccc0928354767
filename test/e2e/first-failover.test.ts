import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { REACTION_MS } from '../../src/app/game/lesson.ts';
import germanCoach from '../../src/i18n/locales/de/coach.json' with { type: 'json' };
import { axeViolations } from '../support/axe.ts';
import { pageProblems, SCREENSHOT_FOLDER, SMALL_LAPTOP, VIEWPORTS } from '../support/browser.ts';
import { isInView } from '../support/layout.ts';
import { listScreenContents } from '../support/learner/count-screen.ts';
import { LEARNER_SETUPS, openLearnerPage } from '../support/learner/learner-page.ts';
import { clockAt, openWiringList, skipButton } from '../support/play/controls.ts';
import { switchPageLanguage } from '../support/screens/screen-problems.ts';

const STEPS = [
  ['Next, something will fail', 'EVS1'],
  ['NODE1 has failed, so the mail server has stopped.', 'EVS1 stopped'],
  ['NODE2 gets no more heartbeats from NODE1', 'EVS1 stopped'],
  ['The mail server has moved to NODE2', 'EVS1 starting'],
] as const;

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).press('Enter');

async function prepareStandby(page: Page): Promise<void> {
  await openWiringList(page);
  await press(page, 'Connect NODE2 · NIC1');
  await page.getByRole('listbox', { name: 'Connect to' }).selectOption({ label: 'LAN-SW1 · 3' });
  await press(page, 'Plug in');
  await press(page, 'Press the power button on NODE2');
  await page.keyboard.press('Escape');
}

async function photograph(page: Page, name: string): Promise<void> {
  const width = page.viewportSize()?.width;
  if (SCREENSHOT_FOLDER !== '')
    await page.screenshot({ path: `${SCREENSHOT_FOLDER}/failover-${width}-${name}.png` });
}

/** Returns the area of the office that the coach covers, in square pixels. */
async function measureCoveredOffice(page: Page): Promise<number> {
  const office = (await page.locator('[data-landmark=office]').boundingBox()) ?? expect.fail();
  const coach = (await page.locator('.coach-bubble').boundingBox()) ?? expect.fail();
  const overlap = (start: 'x' | 'y', length: 'width' | 'height') =>
    Math.min(office[start] + office[length], coach[start] + coach[length]) -
    Math.max(office[start], coach[start]);
  return Math.max(0, overlap('x', 'width')) * Math.max(0, overlap('y', 'height'));
}

it.each([SMALL_LAPTOP, VIEWPORTS.small, VIEWPORTS.phone])(
  'the first failover waits for its reader at each step, beside the rack (%j)',
  async (viewport) => {
    const page = await openLearnerPage({ input: 'mouse', viewport }, '#/play/00-first-five-minutes?seed=1');
    await prepareStandby(page);
    const diagram = page.getByRole('figure');
    for (const [index, [sentence, server]] of STEPS.entries()) {
      await page.locator('.coach-bubble[data-shown=true]').getByText(sentence).waitFor();
      await clockAt(page, 'paused').waitFor();
      await diagram.locator('.diagram-server').getByText(server, { exact: true }).waitFor();
      expect(await isInView(diagram.locator('.diagram-server'))).toBe(true);
      expect((await listScreenContents(page)).controls.length).toBeLessThanOrEqual(18);
      await expect.poll(() => measureCoveredOffice(page)).toBe(0);
      await photograph(page, String(index));
      // The second half of the double-click must not pass the next step.
      const time = await page.locator('.top-clock').textContent();
      await page.waitForTimeout(REACTION_MS);
      await skipButton(page).dblclick();
      await expect.poll(() => page.locator('.top-clock').textContent()).not.toBe(time);
    }
    // At normal speed, the mail server would need 80 seconds to start.
    await diagram.getByText('The mail server is running on NODE2').waitFor({ timeout: 30_000 });
    await photograph(page, 'end');
    await press(page, 'Watch it again in detail');
    const replay = page.getByRole('dialog', { name: 'The failover in detail' });
    await replay.getByRole('slider').press('End');
    await replay.getByRole('button', { name: /^Node NODE2/ }).waitFor();
    await photograph(page, 'replay');
    expect(await axeViolations(page)).toEqual([]);
    expect(pageProblems(page)).toEqual([]);
  },
);

it('the coach keeps the focus from step to step, in German on a phone with reduced motion', async () => {
  const setup = { ...LEARNER_SETUPS.keyboard, viewport: VIEWPORTS.phone, reducedMotion: true };
  const page = await openLearnerPage(setup, '#/play/00-first-five-minutes?seed=1');
  await prepareStandby(page);
  await switchPageLanguage(page, 'de');
  const { test, simple } = germanCoach.walkthrough;
  const coach = page.locator('.coach-bubble[data-shown=true]');
  for (const [index, text] of [test, simple.heartbeats, simple.arbitration, simple.start].entries()) {
    await coach.getByText(text.replace('{{failed}}', 'NODE1').replace('{{standby}}', 'NODE2')).waitFor();
    if (index === 0) await page.keyboard.press('F9');
    await expect.poll(() => measureCoveredOffice(page)).toBe(0);
    await coach.locator('.coach-continue:focus:not([aria-disabled])').waitFor();
    await photograph(page, `de-${index}`);
    if (index === 1) expect(await axeViolations(page)).toEqual([]);
    await page.keyboard.press('Enter');
  }
  await page.locator('.top-ended').waitFor();
  expect(await page.locator('.coach-continue:focus').count()).toBe(1);
  await photograph(page, 'de-end');
  expect(pageProblems(page)).toEqual([]);
});
