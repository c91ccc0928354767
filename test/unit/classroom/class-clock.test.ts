import { expect, it } from 'vitest';
import { classTime, type Order } from '#classroom';

const paced = (given: number, pace: NonNullable<Order['pace']>): Order => ({
  n: 1,
  id: 'a',
  to: 'all',
  at: null,
  given,
  pace,
});

it('derives the shared class time from instructor commands alone', () => {
  const orders = [paced(1000, 10), paced(3000, 'paused'), paced(9000, 60)];
  expect(classTime(orders, 2000)).toEqual({ pace: 60, at: 20_000 });
  expect(classTime(orders.slice(0, 1), 2000)).toEqual({ pace: 10, at: 10_000 });
  expect(classTime(orders, 10_000)).toEqual({ pace: 60, at: 80_000 });
  expect(classTime([], 10_000)).toEqual({ pace: 'own', at: 0 });
});
