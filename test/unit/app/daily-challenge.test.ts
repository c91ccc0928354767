import { levelIndex } from 'virtual:levels';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  formatLocalDate,
  getDailyChallenge,
  hasReachedCase,
} from '../../../src/app/home/daily-challenge/daily-challenge.ts';

const level = (id: string, chapter: 'cases' | 'life' = 'cases') => ({ id, chapter });
const levels = [level('09-life', 'life'), level('26-a'), level('27-b'), level('28-c')];

describe('daily challenge', () => {
  it('is offered after the introduction and the labs that its case builds on, or after the case itself', () => {
    const id = '26-another-colleague';
    const required = ['troubleshooting-clusters/introduction', '06-somebody-elses-cluster'];
    const completed = [['00-first-five-minutes'], required.slice(0, 1), required.slice(1), required, [id]];
    const offers = completed.map((steps) => hasReachedCase({ version: 1, levels: {}, steps }, id));
    expect(offers).toEqual([false, false, false, true, true]);
  });

  it('changes at local midnight, and takes its seed from the date', () => {
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv('TZ', 'America/Los_Angeles');
    expect(formatLocalDate(new Date('2026-12-23T23:30:00-08:00'))).toBe('2026-12-23');
    expect(formatLocalDate(new Date('2026-12-24T00:30:00-08:00'))).toBe('2026-12-24');
    expect(getDailyChallenge('2026-12-24', levels)?.seed).toBe(20_261_224);
  });

  it('draws every troubleshooting level and no others', () => {
    const month = Array.from({ length: 31 }, (_, day) => `2026-12-${String(day + 1).padStart(2, '0')}`);
    const drawn = new Set(month.map((day) => getDailyChallenge(day, levels)?.levelId));
    expect([...drawn].sort()).toEqual(['26-a', '27-b', '28-c']);
  });

  it('keeps the level of each date when cases are added', () => {
    const released = levelIndex.filter(({ id }) => id < '61');
    expect(levelIndex.some(({ id, chapter }) => id > '61' && chapter === 'cases')).toBe(true);
    for (const day of ['2026-12-24', '2026-12-31', '2027-01-01', '2027-06-15'])
      expect(getDailyChallenge(day, levelIndex)).toEqual(getDailyChallenge(day, released));
  });

  it('never draws a design challenge', () => {
    const challenges = levelIndex.filter(({ kind }) => kind === 'challenge');
    expect(challenges).not.toEqual([]);
    expect(getDailyChallenge('2026-12-24', challenges)).toBeNull();
  });

  it('is unavailable if there are no troubleshooting levels', () => {
    expect(getDailyChallenge('2026-12-24', [level('09-life', 'life')])).toBeNull();
  });
});
