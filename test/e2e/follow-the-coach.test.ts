import { expect, it } from 'vitest';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems, SMALL_LAPTOP } from '../support/browser.ts';
import { LEARNER_SETUPS, type LearnerSetup, openLearnerPage } from '../support/learner/learner-page.ts';
import { chooseFrom } from '../support/play/controls.ts';
import { followCoachToEnd } from '../support/play/follow-coach-to-end.ts';
import { isFullSweep } from '../support/sample.ts';

const MAX_STEPS = 40;
const setups = {
  ...LEARNER_SETUPS,
  desktop: { input: 'mouse', viewport: SMALL_LAPTOP },
} as const satisfies Record<string, LearnerSetup>;

const coachedLevels = listBuiltInLevelIds().filter((id) => getBuiltInLevel(id).coach === 'on');

/** The setups in which the coach has the least space. */
const TIGHT_RUNS = [
  ['51-cable-the-cluster', 'noWebgl'],
  ['52-prepare-the-nodes', 'zoom'],
  ['54-install-exchange', 'touch'],
  ['61-replace-a-drive', 'touch'],
] as const;

// `first-five-minutes` and `hardware-labs` check the messages at the desktop size in every run.
const desktopRuns = isFullSweep() ? coachedLevels.map((id) => [id, 'desktop'] as const) : [];

it.each([...TIGHT_RUNS, ...desktopRuns])(
  'a new trainee earns gold in %s by following only the coach, which never covers its subject (%s)',
  async (id, name) => {
    const setup = setups[name];
    // With this seed, the colleague in level 52 enters a wrong DNS server.
    const page = await openLearnerPage(setup, `#/play/${id}?seed=2`);
    const steps = await followCoachToEnd(page, { input: setup.input, asksColleague: name !== 'noWebgl' });
    await page.getByText('Gold').first().waitFor();
    expect(steps.length).toBeLessThanOrEqual(MAX_STEPS);
    // Only the last step, which opens the debrief, needs no reason.
    expect(steps.slice(0, -1).filter((step) => step.explanation === '' && !step.isNarration)).toEqual([]);
    expect(steps.some(({ isOnRequest }) => isOnRequest)).toBe(
      getBuiltInLevel(id).objectives.some((one) => one.isSolo || one.steps?.some(({ solo }) => solo)),
    );
    expect(pageProblems(page)).toEqual([]);
  },
);

it('the coach leads through the first console of the short course on request', async () => {
  const page = await openLearnerPage(setups.desktop, '#/play/03-one-road-too-few?seed=2');
  await chooseFrom(page, 'help', 'Guide me');
  const steps = await followCoachToEnd(page);
  expect(steps.map(({ instruction }) => instruction).join()).toContain('Expand “Cluster Configuration”');
  await page.locator('.verdict-disc[data-medal=gold]').waitFor();
});
