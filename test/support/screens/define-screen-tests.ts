import { describe, expect, inject, it } from 'vitest';
import { findScreenProblems } from './screen-problems.ts';
import type { ScreenTour } from './tours/tour.ts';

/**
 * Defines one test per tour. Each checks the tour's screens for layout and accessibility problems across
 * sizes and languages.
 */
export function defineScreenTests(tours: readonly ScreenTour[]): void {
  describe('screen layout and accessibility across sizes and languages', () => {
    it.each(tours)('$name', async ({ run }) => {
      const problems: string[] = [];
      await run({
        baseUrl: inject('baseUrl'),
        async check(page, screen, part) {
          problems.push(...(await findScreenProblems(page, screen, part)));
        },
      });
      expect(problems).toEqual([]);
    });
  });
}
