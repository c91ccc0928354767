import { describe, expect, it } from 'vitest';
import { parseLearnt, withAnswer } from '../../../src/app/progress/learnt.ts';
import { noProgress, type Progress } from '../../../src/app/progress/progress.ts';
import { cardOf, dueLevels, standings, todaysLevel } from '../../../src/app/progress/skills.ts';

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
const played = (id: string, isGood = true) => withAnswer(parseLearnt(null), cardOf(id), isGood, today);

describe('skills', () => {
  it('count the levels that teach them and suggest the next one', () => {
    const found = standings(levels, won('01-a'), parseLearnt(null), today);
    expect(found.map(({ skill, won: count, levels: of, next }) => [skill, count, of, next])).toEqual([
      ['cabling', 1, 2, '02-b'],
      ['quorum', 0, 2, '02-b'],
    ]);
  });

  it('schedule levels for review, sooner after a poor run', () => {
    expect(dueLevels(levels, played('01-a'), today)).toEqual([]);
    expect(dueLevels(levels, played('01-a'), later(60))).toEqual(['01-a']);
    const [good, bad] = [played('01-a'), played('01-a', false)].map(({ cards }) =>
      new Date(cards[cardOf('01-a')]?.due ?? 0).getTime(),
    );
    expect(bad).toBeLessThan(good ?? 0);
  });

  it('recommend a level that is due for review, or otherwise the next level if there is one', () => {
    expect(todaysLevel(levels, noProgress, parseLearnt(null), today)).toBe('01-a');
    expect(todaysLevel(levels, won('01-a'), played('01-a'), later(60))).toBe('01-a');
    expect(todaysLevel(levels, won('01-a'), played('01-a'), today)).toBe('02-b');
    expect(todaysLevel(levels, won('01-a', '02-b', '03-c'), parseLearnt(null), today)).toBeNull();
  });
});
