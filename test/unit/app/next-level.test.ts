import { levelIndex } from 'virtual:levels';
import { describe, expect, it } from 'vitest';
import type { Medal } from '#domain';
import { recommendNextLevel } from '../../../src/app/progress/next-level.ts';
import type { Progress } from '../../../src/app/progress/progress.ts';

function progress(medals: Readonly<Record<string, Medal>>): Progress {
  const won = (medal: Medal) => ({ medal, bestLostUserMs: 0, runs: 1, wins: 1 });
  return {
    version: 1,
    levels: Object.fromEntries(Object.entries(medals).map(([id, medal]) => [id, won(medal)])),
  };
}

const facts = (skill: 'cabling' | 'quorum' | 'backup', ...buildsOn: string[]) =>
  ({ minutes: 5, difficulty: 1, skills: [skill], buildsOn }) as const;

const levels = [
  { id: 'a', course: facts('cabling') },
  { id: 'b', course: facts('quorum', 'd') },
  { id: 'c', course: facts('backup', 'a') },
  { id: 'd', course: null },
];

describe('recommended level', () => {
  it('is the first level for a new trainee', () => {
    expect(recommendNextLevel(levels, progress({}))).toEqual({ id: 'a', why: { kind: 'first' } });
  });

  it('is the next level whose prerequisites are met, with the new skill that it teaches', () => {
    const why = { kind: 'ready', after: 'a', skill: 'backup' };
    expect(recommendNextLevel(levels, progress({ a: 'silver' }))).toEqual({ id: 'c', why });
    expect(recommendNextLevel(levels, progress({ a: 'silver', c: 'silver' }))?.id).toBe('d');
  });

  it('is a prerequisite if the trainee earned only bronze in it', () => {
    const why = { kind: 'firmer', before: 'c' };
    expect(recommendNextLevel(levels, progress({ a: 'bronze' }))).toEqual({ id: 'a', why });
  });

  it('is never a prerequisite of a completed level', () => {
    expect(recommendNextLevel(levels, progress({ c: 'gold' }))?.id).toBe('d');
  });

  it('is a level without gold once all are complete, or null if all have gold', () => {
    const all = { a: 'gold', b: 'gold', c: 'silver', d: 'gold' } as const;
    expect(recommendNextLevel(levels, progress(all))).toEqual({ id: 'c', why: { kind: 'medal' } });
    expect(recommendNextLevel(levels, progress({ ...all, c: 'gold' }))).toBeNull();
  });

  it.each(levelIndex)('$id declares its skills and depends only on earlier levels', ({ id, course }) => {
    const earlier = levelIndex.map((level) => level.id).filter((other) => other < id);
    expect(course?.skills.length).toBeGreaterThan(0);
    expect(earlier).toEqual(expect.arrayContaining([...(course?.buildsOn ?? [])]));
  });
});
