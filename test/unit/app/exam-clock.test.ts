import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { startClock } from '../../../src/app/exam/exam-clock.ts';

const HOUR = 3_600_000;

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date', 'performance'] }));
afterEach(() => void vi.useRealTimers());

const start = (name: string, saveAndReturn: boolean) =>
  startClock({ saveAndReturn }, name, { usedMs: 0, seenAt: Date.now() });
const moveWall = (ms: number) => vi.setSystemTime(Date.now() + ms);

it.each([
  ['pauses', moveWall],
  ['runs', (ms: number) => vi.advanceTimersByTime(ms)],
])('treats system sleep as leaving the exam when the page clock %s during sleep', (name, sleep) => {
  const clocks = [start(`${name} strict`, false), start(`${name} free`, true)];
  vi.advanceTimersByTime(60_000);
  expect(clocks.map((clock) => clock.usedMs())).toEqual([60_000, 60_000]);
  sleep(HOUR);
  expect(clocks.map((clock) => clock.usedMs())).toEqual([HOUR + 60_000, 60_000]);
});

it('is unaffected when the system clock is set back and then corrected', () => {
  const clock = start('set back', false);
  moveWall(-HOUR);
  vi.advanceTimersByTime(1000);
  expect(clock.usedMs()).toBe(1000);
  moveWall(HOUR);
  expect(clock.usedMs()).toBe(1000);
});

it.each([
  [false, HOUR + 3000],
  [true, 1000],
])('after leaving the exam page with saveAndReturn %s, reports %i ms used', (mayLeave, used) => {
  const clock = start(`left ${mayLeave}`, mayLeave);
  vi.advanceTimersByTime(1000);
  clock.leave();
  vi.advanceTimersByTime(2000);
  moveWall(HOUR);
  expect(start(`left ${mayLeave}`, mayLeave).usedMs()).toBe(used);
});

it('uses the system clock to measure the time during which the page was closed', () => {
  const kept = { usedMs: 1000, seenAt: Date.now() - 9000 };
  expect(startClock({ saveAndReturn: false }, 'no page', kept).usedMs()).toBe(10_000);
});
