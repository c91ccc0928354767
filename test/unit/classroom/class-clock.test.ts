import { expect, it } from 'vitest';
import { computeClassClockState, type InstructorCommand } from '#classroom';

const paced = (given: number, pace: NonNullable<InstructorCommand['pace']>): InstructorCommand => ({
  n: 1,
  id: 'a',
  to: 'all',
  at: null,
  given,
  pace,
});

it('derives the shared class time from instructor commands alone', () => {
  const orders = [paced(1000, 10), paced(3000, 'paused'), paced(9000, 60)];
  expect(computeClassClockState(orders, 2000)).toEqual({ pace: 60, at: 20_000 });
  expect(computeClassClockState(orders.slice(0, 1), 2000)).toEqual({ pace: 10, at: 10_000 });
  expect(computeClassClockState(orders, 10_000)).toEqual({ pace: 60, at: 80_000 });
  expect(computeClassClockState([], 10_000)).toEqual({ pace: 'own', at: 0 });
});
