import type { Page } from 'playwright-core';

/** The interval at which the coach reads the page. */
const COACH_POLL_MS = 200;

/**
 * Waits until the coach has read the page and updated its instruction. The timer runs in the page, so it
 * fires after the coach's timer even on a busy machine.
 */
export async function waitForCoach(page: Page): Promise<void> {
  await page.evaluate(
    (delayMs) => new Promise((done) => setTimeout(() => requestAnimationFrame(done), delayMs)),
    COACH_POLL_MS,
  );
}
