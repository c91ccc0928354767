import { expect, it } from 'vitest';
import { getDeskProgress, rankDesks } from '#classroom';
import { createSession } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';
import { play, solutionOf } from '../../support/class/solution.ts';

it('ranks a finished run above an idle run that has less downtime', () => {
  const level = getBuiltInLevel('00-first-five-minutes');
  const idle = getDeskProgress(createSession({ level, seed: 1 }));
  const gold = getDeskProgress(play(createSession({ level, seed: 1 }), solutionOf(level, 1)));
  const slow = { ...gold, lostUserMs: 2 * gold.lostUserMs };
  expect(gold.lostUserMs).toBeGreaterThan(idle.lostUserMs);
  const ranked = rankDesks([null, idle, slow, gold].map((row) => ({ row })));
  expect(ranked.map(({ row }) => row)).toEqual([gold, slow, idle, null]);
});
