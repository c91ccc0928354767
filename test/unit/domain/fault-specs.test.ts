import { describe, expect, it } from 'vitest';
import { faultSpecs } from '#domain';
import { consoleIds } from '#levels';
import { handbookPages } from '../../../src/app/handbook/pages.ts';

// The domain cannot import these IDs, so the compiler does not check them.
describe.each(Object.entries(faultSpecs))('the %s fault', (_, { handbookPage, consoles = [] }) => {
  it('names an existing handbook page and existing consoles', () => {
    expect(handbookPages.map(({ id }) => id)).toContain(handbookPage);
    expect(consoleIds).toEqual(expect.arrayContaining([...consoles]));
  });
});
