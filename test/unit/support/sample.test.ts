import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { sample, sampleCovering } from '../../support/sample.ts';

const WORDS = ['ab', 'b', 'bc', 'ca', 'd'];

beforeEach(() => void vi.stubEnv('SWEEP', ''));
afterEach(() => void vi.unstubAllEnvs());

it('samples with different offsets cover every item once', () => {
  expect([0, 1, 2].map((offset) => sample(WORDS, 3, offset))).toEqual([['ab', 'ca'], ['bc'], ['b', 'd']]);
});

it('a covering sample omits only the items that add no feature', () => {
  expect(sampleCovering(WORDS, (word) => [...word])).toEqual(['ab', 'bc', 'd']);
});

it('a full sweep omits nothing', () => {
  vi.stubEnv('SWEEP', 'full');
  expect([sample(WORDS, 3, 1), sampleCovering(WORDS, (word) => [...word])]).toEqual([WORDS, WORDS]);
});
