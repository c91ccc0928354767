import { expect, it } from 'vitest';
import { FailedTries } from '../../../src/server/failed-tries.ts';

it('temporarily blocks only the address that made too many failed attempts', () => {
  let now = 1000;
  const tries = new FailedTries(3, () => now);
  for (let count = 0; count < 3; count++) {
    expect(tries.waitOf('a')).toBe(0);
    tries.add('a');
  }
  expect(tries.waitOf('a')).toBe(60);
  expect(tries.waitOf('b')).toBe(0);
  now += 60_000;
  expect(tries.waitOf('a')).toBe(0);
});
