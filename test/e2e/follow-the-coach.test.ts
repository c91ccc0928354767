import { expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { followCoachToEnd } from '../support/play/follow-coach-to-end.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

const MAX_STEPS = 40;

it.each([
  '51-cable-the-cluster',
  '52-prepare-the-nodes',
  '53-create-the-cluster',
  '54-install-exchange',
  '04-first-virtual-server',
])('a new trainee earns gold in %s by following only the coach', { timeout: 180_000 }, async (id) => {
  const page = await sharedGamePage(`#/play/${id}?seed=1`);
  const steps = await followCoachToEnd(page);
  await page.getByText('Gold').first().waitFor();
  expect(steps.length).toBeLessThanOrEqual(MAX_STEPS);
  // Only the last step, which opens the debrief, needs no reason.
  expect(steps.slice(0, -1).filter(({ explanation }) => explanation === '')).toEqual([]);
  expect(steps.some(({ isOnRequest }) => isOnRequest)).toBe(id !== '04-first-virtual-server');
  expect(pageProblems(page)).toEqual([]);
});
