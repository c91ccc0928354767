import { expect, it } from 'vitest';
import { batchCalls } from '../../../src/server/store/batch-calls.ts';

it('combines simultaneous calls and starts a new batch for later ones', async () => {
  const call = batchCalls(async (items: readonly string[]) => items.join(''));
  expect(await Promise.all([call('a'), call('b')])).toEqual(['ab', 'ab']);
  expect(await call('c')).toBe('c');
});

it('splits a batch that would have too many parameters', async () => {
  const call = batchCalls(async (items: readonly number[]) => items.length);
  const sizes = await Promise.all(Array.from({ length: 502 }, (_, index) => call(index)));
  expect([sizes[0], sizes[499], sizes[500]]).toEqual([500, 500, 2]);
});

it('fails only the calls in a failed batch', async () => {
  const call = batchCalls(async (items: readonly string[]) => {
    if (items.includes('bad')) throw new Error('unavailable');
    return items;
  });
  const results = await Promise.allSettled([call('bad'), call('a')]);
  expect(results.map(({ status }) => status)).toEqual(['rejected', 'rejected']);
  expect(await call('b')).toEqual(['b']);
});
