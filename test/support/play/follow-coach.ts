import type { Page } from 'playwright-core';
import { checkMessages } from './message-problems.ts';

/** Allows time for the wiring list to open and the coach to update. */
const COACH_UPDATE_MS = 500;

/**
 * Completes a level by pressing F9 to focus each coach target and activating it. Returns the coach's
 * instructions. Throws if a message covers its subject.
 */
export async function followCoach(page: Page): Promise<string> {
  const won = page.getByRole('heading', { level: 1, name: 'Level complete' });
  const instructions = new Set<string>();
  while (!(await won.isVisible())) {
    const instruction = page.locator('.coach-what');
    if (await instruction.isVisible()) instructions.add((await instruction.textContent()) ?? '');
    await checkMessages(page);
    await followStep(page);
    await page.waitForTimeout(COACH_UPDATE_MS);
  }
  return [...instructions].join('\n');
}

async function followStep(page: Page): Promise<void> {
  const coach = page.getByRole('region', { name: 'Coach' });
  if (!(await coach.getByRole('button', { name: /Go there|Guide me/ }).isVisible())) return;
  await page.keyboard.press('F9');
  await page.waitForTimeout(COACH_UPDATE_MS);
  const isList = await page.evaluate(() => document.activeElement instanceof HTMLSelectElement);
  await page.keyboard.press(isList ? 'ArrowDown' : 'Enter');
}
