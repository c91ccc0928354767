import { describe, expect, it } from 'vitest';
import type { ScoreReport } from '#domain';
import { emptyProgress, type Progress } from '../../../src/app/platform/progress/progress.ts';
import { parseReviewSchedule, recordReview } from '../../../src/app/platform/progress/review-schedule.ts';
import { scheduleLevelReview } from '../../../src/app/platform/progress/schedule-level-review.ts';
import {
  levelReviewKey,
  listLevelsDueForReview,
  listSkillProgress,
  recommendLevelForToday,
} from '../../../src/app/platform/progress/skills.ts';
import { createInMemoryStore } from '../../../src/app/platform/store/key-value-store.ts';

const level = (id: string, ...skills: ('cabling' | 'quorum')[]) => ({
  id,
  course: { minutes: 5, difficulty: 1 as const, skills, buildsOn: [] },
});
const levels = [level('01-a', 'cabling'), level('02-b', 'cabling', 'quorum'), level('03-c', 'quorum')];
const won = (...ids: string[]): Progress => ({
  version: 1,
  levels: Object.fromEntries(ids.map((id) => [id, { medal: 'gold', bestLostUserMs: 0, runs: 1, wins: 1 }])),
});
const today = new Date('2026-12-23T09:00:00Z');
const later = (days: number) => new Date(today.getTime() + days * 86_400_000);
const played = (id: string, isGood = true) =>
  recordReview(parseReviewSchedule(null), levelReviewKey(id), isGood, today, 'level');

describe('skills', () => {
  it('count the levels that teach them and suggest the next one', () => {
    const found = listSkillProgress(levels, won('01-a'), parseReviewSchedule(null), today);
    expect(found.map(({ skill, won: count, levels: of, next }) => [skill, count, of, next])).toEqual([
      ['cabling', 1, 2, '02-b'],
      ['quorum', 0, 2, '02-b'],
    ]);
  });

  it('schedule levels for review, sooner after a poor run', () => {
    expect(listLevelsDueForReview(levels, played('01-a'), today)).toEqual([]);
    expect(listLevelsDueForReview(levels, played('01-a'), later(60))).toEqual(['01-a']);
    const [good, bad] = [played('01-a'), played('01-a', false)].map(({ cards }) =>
      new Date(cards[levelReviewKey('01-a')]?.due ?? 0).getTime(),
    );
    expect(bad).toBeLessThan(good ?? 0);
  });

  it.each(['gold', 'bronze'] as const)(
    'do not ask for a level again on the day of a %s run',
    async (medal) => {
      const storage = createInMemoryStore();
      await scheduleLevelReview({ storage }, '01-a', { medal } as ScoreReport);
      const schedule = parseReviewSchedule(await storage.read('practice'));
      const { due = 0, last_review: playedAt = 0 } = schedule.cards[levelReviewKey('01-a')] ?? {};
      expect(new Date(due).getTime() - new Date(playedAt).getTime()).toBeGreaterThanOrEqual(86_400_000);
    },
  );

  it('recommend a level that is due for review, or otherwise the next level if there is one', () => {
    expect(recommendLevelForToday(levels, emptyProgress, parseReviewSchedule(null), today)).toBe('01-a');
    expect(recommendLevelForToday(levels, won('01-a'), played('01-a'), later(60))).toBe('01-a');
    expect(recommendLevelForToday(levels, won('01-a'), played('01-a'), today)).toBe('02-b');
    expect(
      recommendLevelForToday(levels, won('01-a', '02-b', '03-c'), parseReviewSchedule(null), today),
    ).toBeNull();
  });
});
