import { expect, it } from 'vitest';
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems } from '../support/browser.ts';
import { LEARNER_SETUPS, type LearnerSetup, openLearnerPage } from '../support/learner/learner-page.ts';
import { followCoachToEnd } from '../support/play/follow-coach-to-end.ts';
import { sample } from '../support/sample.ts';

const MAX_STEPS = 40;
const setups = { ...LEARNER_SETUPS, desktop: { input: 'mouse' } } as const satisfies Record<
  string,
  LearnerSetup
>;

/** The sample has the three setups in which the coach has the least space. */
const LEVELS = [
  ['51-cable-the-cluster', 'noWebgl'],
  ['53-create-the-cluster', 'desktop'],
  ['52-prepare-the-nodes', 'zoom'],
  ['04-first-virtual-server', 'desktop'],
  ['54-install-exchange', 'touch'],
  ['61-replace-a-drive', 'desktop'],
] as const;

it.each(sample(LEVELS, 2))(
  'a new trainee earns gold in %s by following only the coach (%s)',
  { timeout: 180_000 },
  async (id, name) => {
    const setup = setups[name];
    const page = await openLearnerPage(setup, `#/play/${id}?seed=1`);
    const steps = await followCoachToEnd(page, { input: setup.input, asksColleague: name !== 'noWebgl' });
    await page.getByText('Gold').first().waitFor();
    expect(steps.length).toBeLessThanOrEqual(MAX_STEPS);
    // Only the last step, which opens the debrief, needs no reason.
    expect(steps.slice(0, -1).filter(({ explanation }) => explanation === '')).toEqual([]);
    expect(steps.some(({ isOnRequest }) => isOnRequest)).toBe(
      getBuiltInLevel(id).objectives.some(({ isSolo }) => isSolo),
    );
    expect(pageProblems(page)).toEqual([]);
  },
);
