import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { startExamTimer } from '../../../src/app/study/exam/exam-timer.ts';

const HOUR = 3_600_000;

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date', 'performance'] }));
afterEach(() => void vi.useRealTimers());

const start = (name: string, saveAndReturn: boolean) =>
  startExamTimer({ saveAndReturn }, name, { usedMs: 0, seenAt: Date.now() });
const shiftSystemTime = (ms: number) => vi.setSystemTime(Date.now() + ms);

it.each([
  ['pauses', shiftSystemTime],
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
  shiftSystemTime(-HOUR);
  vi.advanceTimersByTime(1000);
  expect(clock.usedMs()).toBe(1000);
  shiftSystemTime(HOUR);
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
  shiftSystemTime(HOUR);
  expect(start(`left ${mayLeave}`, mayLeave).usedMs()).toBe(used);
});

it('uses the system clock to measure the time during which the page was closed', () => {
  const stored = { usedMs: 1000, seenAt: Date.now() - 9000 };
  expect(startExamTimer({ saveAndReturn: false }, 'no page', stored).usedMs()).toBe(10_000);
});
