import type { Page } from 'playwright-core';
import { waitForFrames } from '../browser.ts';
import { checkMessages } from './message-problems.ts';

/** The most time that the simulation advances in one frame. */
const FRAME_MS = 250;

/** Lets half a second pass, in which the coach updates and the simulation runs. */
async function advanceClock(page: Page): Promise<void> {
  for (let frame = 0; frame < 2; frame += 1) await page.clock.fastForward(FRAME_MS);
}

/**
 * Completes a level by pressing F9 to focus each coach target and activating it. Returns the coach's
 * instructions. Throws if a message covers its subject. Requires `page.clock.install()`.
 */
export async function followCoach(page: Page): Promise<string> {
  const won = page.getByRole('heading', { level: 1, name: 'Level complete' });
  const instructions = new Set<string>();
  while (!(await won.isVisible())) {
    const instruction = page.locator('.coach-what');
    if (await instruction.isVisible()) instructions.add((await instruction.textContent()) ?? '');
    await checkMessages(page);
    await followStep(page);
    await advanceClock(page);
  }
  return [...instructions].join('\n');
}

async function followStep(page: Page): Promise<void> {
  const coach = page.getByRole('region', { name: 'Coach' });
  // Continue appears immediately, and the other buttons follow at the coach's next update.
  const buttons = coach.getByRole('button', { name: /Go there|Guide me|Continue/, disabled: false });
  if ((await buttons.count()) !== 1) return;
  await page.keyboard.press('F9');
  await waitForFrames(page);
  await advanceClock(page);
  const isList = await page.evaluate(() => document.activeElement instanceof HTMLSelectElement);
  await page.keyboard.press(isList ? 'ArrowDown' : 'Enter');
}
