import type { Locator, Page } from 'playwright-core';
import { readLearningModules } from '../../../src/courseware/learning-path/read-modules.ts';

const modules = readLearningModules();

/** Returns the button that opens and folds a lab's module in the library. */
export function moduleButton(page: Page, levelId: string): Locator {
  const module = modules.find(({ labs }) => labs.includes(levelId));
  if (module === undefined) throw new Error(`No module contains ${levelId}.`);
  return page.locator(`#module-${module.id}`);
}

/** Returns a lab's card in the library. If its module is folded, `press` opens it first. */
export async function revealLab(
  page: Page,
  levelId: string,
  press = (button: Locator) => button.click(),
): Promise<Locator> {
  const button = moduleButton(page, levelId);
  if ((await button.getAttribute('aria-expanded')) === 'false') await press(button);
  const card = page.getByRole('article').filter({ has: page.locator(`#level-${levelId}`) });
  await card.waitFor();
  return card;
}
