import { expect, it } from 'vitest';
import { FailedAttemptCounter } from '../../../src/server/http/failed-attempt-counter.ts';

it('temporarily blocks only the address that made too many failed attempts', () => {
  let now = 1000;
  const tries = new FailedAttemptCounter(3, () => now);
  for (let count = 0; count < 3; count++) {
    expect(tries.retryAfterSeconds('a')).toBe(0);
    tries.add('a');
  }
  expect(tries.retryAfterSeconds('a')).toBe(60);
  expect(tries.retryAfterSeconds('b')).toBe(0);
  now += 60_000;
  expect(tries.retryAfterSeconds('a')).toBe(0);
});
