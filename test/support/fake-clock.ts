import type { Locator } from 'playwright-core';
import { expect } from 'vitest';

/** Advances the page's timers a second at a time until an element appears. Requires `page.clock.install()`. */
export async function advanceClockUntil(shown: Locator): Promise<void> {
  const advance = async () => {
    await shown.page().clock.fastForward(1000);
    return shown.first().isVisible();
  };
  await expect.poll(advance, { interval: 200, message: String(shown) }).toBe(true);
}
