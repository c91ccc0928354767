import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { axeViolations } from '../support/axe.ts';
import { pageProblems } from '../support/browser.ts';
import { layoutProblems } from '../support/layout.ts';
import { completeFirstLevel } from '../support/learner/complete-first-level.ts';
import { activate, completeModulePart } from '../support/learner/complete-module-part.ts';
import { LEARNER_SETUPS, type LearnerSetup, openLearnerPage } from '../support/learner/learner-page.ts';
import { followCoachToEnd } from '../support/play/follow-coach-to-end.ts';
import { isFullSweep } from '../support/sample.ts';

const setups = Object.entries<LearnerSetup>(LEARNER_SETUPS).filter(
  ([name]) => isFullSweep() || name === 'zoom',
);

/** Presses the most prominent control of the title screen, a briefing or a debrief. */
const proceed = (page: Page, setup: LearnerSetup) =>
  activate(page.locator('main .app-button[data-kind=primary]').first(), setup);

/** Completes the first module from an empty profile. Returns the accessibility and layout problems. */
async function completeFirstModule(page: Page, setup: LearnerSetup): Promise<readonly string[]> {
  const problems: string[] = [];
  const checkPage = async () =>
    problems.push(...(await axeViolations(page)), ...(await layoutProblems(page)));
  await proceed(page, setup);
  await page.locator('.briefing-enter').waitFor();
  await proceed(page, setup);
  await page.getByRole('figure').waitFor();
  expect((await page.locator('.room-canvas').boundingBox())?.height).toBeGreaterThan(250);
  const lab = await completeFirstLevel(page, setup, { skipsWaiting: setup.input !== 'touch' });
  expect(lab.introducedPanels).toEqual(['objectives', 'outage']);
  // A phone shows the medal's name without the disc.
  await page.locator('.verdict-disc[data-medal=gold]').waitFor({ state: 'attached' });
  await proceed(page, setup);
  await page.waitForURL(/#\/learn\/why-clusters\/introduction/);
  await completeModulePart(page, setup, checkPage);
  await page.waitForURL(/#\/brief\/51-/);
  // The check belongs to the module's track, which then leads on to the next module.
  await page.goto(page.url().replace(/#.*/, '#/learn/why-clusters/check'));
  await completeModulePart(page, setup, checkPage);
  expect(page.url()).toContain('#/learn/hardware/introduction');
  return [...problems, ...lab.problems];
}

it.each(setups)('a beginner completes the first module (%s)', async (_name, setup) => {
  const page = await openLearnerPage(setup);
  expect([...(await completeFirstModule(page, setup)), ...pageProblems(page)]).toEqual([]);
});

// The labs and the pages between them also have their own tests, so only the soak run joins them up.
if (isFullSweep())
  it('Continue leads to a self-built cluster that survives a failure', async () => {
    const setup = { input: 'mouse' } as const;
    const page = await openLearnerPage(setup);
    await completeFirstModule(page, setup);
    const labs: string[] = [];
    while (labs.at(-1) !== '04-first-virtual-server') {
      await page.waitForURL(/#\/(learn|brief)\//);
      if (page.url().includes('#/learn/')) {
        await completeModulePart(page, setup);
        continue;
      }
      labs.push(page.url().split('#/brief/')[1] ?? '');
      await page.locator('.briefing-enter').click();
      await followCoachToEnd(page);
      await page.locator('.verdict-disc[data-medal=gold]').waitFor();
      await proceed(page, setup);
    }
    expect(labs.map((id) => id.slice(0, 2))).toEqual(['51', '61', '52', '53', '54', '04']);
    expect(pageProblems(page)).toEqual([]);
  });
