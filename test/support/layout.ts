import type { Page } from 'playwright-core';
import { LAYOUT_PROBE } from './layout-probe.ts';

/**
 * Returns one line per layout problem: horizontal scrolling, clipped labels, overlapping controls in the same
 * window, and controls smaller than 24 px. Truncation with an ellipsis is allowed.
 */
export async function layoutProblems(page: Page): Promise<readonly string[]> {
  return (await page.evaluate(LAYOUT_PROBE)) as readonly string[];
}
