import type { Locator, Page } from 'playwright-core';
import type { ModulePart } from '../../../src/app/platform/routes/module-route.ts';
import { readLearningModules } from '../../../src/courseware/learning-path/read-modules.ts';
import type { LearnerSetup } from './learner-page.ts';

const modules = readLearningModules();

/** Activates a link or button. The keyboard reaches it with Tab, so it must be in the tab order. */
export async function activate(control: Locator, { input }: LearnerSetup): Promise<void> {
  if (input !== 'keyboard') return input === 'touch' ? control.tap() : control.click();
  await tabTo(control);
  await control.page().keyboard.press('Enter');
}

async function tabTo(control: Locator): Promise<void> {
  while (!(await control.evaluate((element) => element.contains(document.activeElement))))
    await control.page().keyboard.press('Tab');
}

async function choose(page: Page, optionId: string, setup: LearnerSetup): Promise<void> {
  const option = page.locator(`input[value="${optionId}"]`);
  if (setup.input !== 'keyboard') return activate(option, setup);
  await tabTo(page.getByRole('radiogroup'));
  while (!(await option.isChecked())) await page.keyboard.press('ArrowDown');
}

/**
 * Answers every question of the open introduction or check correctly, and continues to the next step. Calls
 * `onPage` when a page is complete.
 */
export async function completeModulePart(
  page: Page,
  setup: LearnerSetup,
  onPage: () => Promise<unknown> = async () => {},
): Promise<void> {
  await page.waitForURL(/#\/learn\//);
  const [moduleId, part] = page.url().split('#/learn/')[1]?.split('/') ?? [];
  const screens = modules.find(({ id }) => id === moduleId)?.[part as ModulePart] ?? [];
  const pageCount = (await page.locator('progress').getAttribute('max')) ?? '';
  const mainButton = page.locator('.learn-buttons [type=submit]');
  for (let number = 1; number <= Number(pageCount); number += 1) {
    await page.locator(`progress[value="${number}"]`).waitFor({ state: 'attached' });
    await page.locator('.learn-loading').waitFor({ state: 'detached' });
    const key = screens[number - 1]?.question?.options.find(({ right }) => right);
    if (key !== undefined) {
      await choose(page, key.id, setup);
      await activate(mainButton, setup);
      await page.locator('.learn-outcome[data-outcome=correct]').waitFor();
    }
    await onPage();
    await activate(mainButton, setup);
  }
  await page.waitForURL((url) => !url.hash.startsWith(`#/learn/${moduleId}/${part}`));
}
