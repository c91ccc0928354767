import { describe, expect, it } from 'vitest';
import { caseOfDay, dayOf } from '../../../src/app/daily-challenge/case-of-day.ts';

const level = (id: string, chapter: 'cases' | 'life' = 'cases') => ({ id, chapter });
const levels = [level('09-life', 'life'), level('26-a'), level('27-b'), level('28-c')];

describe('daily challenge', () => {
  it('uses the same level and seed in every time zone', () => {
    expect(dayOf(new Date('2026-12-23T23:30:00-08:00'))).toBe('2026-12-24');
    expect(caseOfDay('2026-12-24', levels)).toEqual(caseOfDay('2026-12-24', levels));
    expect(caseOfDay('2026-12-24', levels)?.seed).toBe(20_261_224);
  });

  it('draws every troubleshooting level and no others', () => {
    const month = Array.from({ length: 31 }, (_, day) => `2026-12-${String(day + 1).padStart(2, '0')}`);
    const drawn = new Set(month.map((day) => caseOfDay(day, levels)?.levelId));
    expect([...drawn].sort()).toEqual(['26-a', '27-b', '28-c']);
  });

  it('is unavailable if there are no troubleshooting levels', () => {
    expect(caseOfDay('2026-12-24', [level('09-life', 'life')])).toBeNull();
  });
});
