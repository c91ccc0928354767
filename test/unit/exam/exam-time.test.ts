import { describe, expect, it } from 'vitest';
import { clampStartTimes, getElapsedOnResume, getRemainingAttempts } from '#exam';

const HOUR = 3_600_000;

describe('time used when a candidate returns', () => {
  const stored = { usedMs: 5000, seenAt: 100_000 };

  it('includes the time away unless saveAndReturn is set', () => {
    expect(getElapsedOnResume(stored, 130_000, { saveAndReturn: false })).toBe(35_000);
    expect(getElapsedOnResume(stored, 130_000, { saveAndReturn: true })).toBe(5000);
  });

  it('does not decrease if the clock was set back', () => {
    expect(getElapsedOnResume(stored, 0, { saveAndReturn: false })).toBe(5000);
  });
});

describe('attempts', () => {
  const exam = { attempts: { count: 2, waitHours: 24 } };

  it('become available individually as each waiting period ends', () => {
    expect(getRemainingAttempts(exam, [], 0)).toEqual({ left: 2, againAt: null });
    expect(getRemainingAttempts(exam, [0], HOUR)).toEqual({ left: 1, againAt: null });
    expect(getRemainingAttempts(exam, [0, HOUR], 2 * HOUR)).toEqual({ left: 0, againAt: 24 * HOUR });
    expect(getRemainingAttempts(exam, [0, HOUR], 24 * HOUR)).toEqual({ left: 1, againAt: null });
  });

  it('with future timestamps expire one day after the clock is corrected', () => {
    const year = 365 * 24 * HOUR;
    const startTimes = clampStartTimes([year, year + HOUR], HOUR);
    expect(getRemainingAttempts(exam, startTimes, HOUR).againAt).toBe(25 * HOUR);
  });
});
