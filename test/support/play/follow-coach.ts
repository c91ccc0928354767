import type { Page } from 'playwright-core';

/** Long enough for the wiring list to come up and for the coach to look again. */
const LOOK_MS = 500;

/** Wins a level with nothing but the key that leads to what the coach points at, and Enter. Gives what he has said. */
export async function followCoach(page: Page): Promise<string> {
  const won = page.getByRole('heading', { level: 1, name: 'Level complete' });
  const said = new Set<string>();
  while (!(await won.isVisible())) {
    const what = page.locator('.coach-what');
    if (await what.isVisible()) said.add((await what.textContent()) ?? '');
    await follow(page);
    await page.waitForTimeout(LOOK_MS);
  }
  return [...said].join('\n');
}

async function follow(page: Page): Promise<void> {
  const coach = page.getByRole('region', { name: 'Coach' });
  if (!(await coach.getByRole('button', { name: 'Go there' }).isVisible())) return;
  await page.keyboard.press('F9');
  await page.waitForTimeout(LOOK_MS);
  const isList = await page.evaluate(() => document.activeElement instanceof HTMLSelectElement);
  await page.keyboard.press(isList ? 'ArrowDown' : 'Enter');
}
