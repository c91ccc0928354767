import { expect, it, onTestFinished, vi } from 'vitest';
import { createSession } from '#session';
import { precomputeInitialWorld } from '../../../src/server/verifier/setup-scheduler.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

it('a short setup overtakes a long one, and time slicing does not change the world', async () => {
  let ticks = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => ticks++);
  onTestFinished(() => clock.mockRestore());
  // A copy has no cached setups. Seed 2 draws the variant in which a node has been failing to join for hours.
  const level = { ...getBuiltInLevel('28-the-red-light') };
  const finished: number[] = [];
  await Promise.all(
    [2, 1].map((seed) => precomputeInitialWorld(level, seed).then(() => finished.push(seed))),
  );
  expect(finished).toEqual([1, 2]);
  expect(createSession({ level, seed: 1 }).hash()).toBe(
    createSession({ level: { ...level }, seed: 1 }).hash(),
  );
});
