import { expect, it } from 'vitest';
import { type DeskProgress, getDeskProgress, rankDesks } from '#classroom';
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

it('ranks a correct diagnosis above a wrong one, and both above a faster run that is still open', () => {
  const open = getDeskProgress(createSession({ level: getBuiltInLevel('28-the-red-light'), seed: 1 }));
  const close = (grade: 'correct' | 'incorrect', lostUserMs: number): DeskProgress => {
    const isRight = grade === 'correct';
    const report = { component: 'NODE2', cause: 'hardwareFailure' } as const;
    return {
      ...open,
      outcome: 'won',
      lostUserMs,
      diagnosis: { ...report, grade, isCauseCorrect: isRight, isComponentCorrect: isRight },
    };
  };
  const desks = [close('correct', 2), close('incorrect', 1), open].map((row) => ({ row }));
  expect(rankDesks(desks.toReversed())).toEqual(desks);
});
