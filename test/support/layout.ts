import type { Locator, Page } from 'playwright-core';
import { LAYOUT_PROBE } from './layout-probe.ts';

/**
 * Returns one line per layout problem: horizontal scrolling, clipped labels, overlapping controls in the same
 * window, and controls smaller than 24 px. Truncation with an ellipsis is allowed.
 */
export async function layoutProblems(page: Page): Promise<readonly string[]> {
  return (await page.evaluate(LAYOUT_PROBE)) as readonly string[];
}

/** Whether an element's center is in the viewport and is neither scrolled out of its panel nor covered. */
export function isInView(locator: Locator): Promise<boolean> {
  return locator.evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return element.contains(element.ownerDocument.elementFromPoint(x + width / 2, y + height / 2));
  });
}
