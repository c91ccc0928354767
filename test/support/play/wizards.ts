import type { Locator } from 'playwright-core';
import { expect } from 'vitest';
import { findScreenProblems, SERVER_SCREEN } from '../screens/screen-problems.ts';
import type { UiDriver } from './ui-driver.ts';
import { button, clickNext } from './ui-steps.ts';

/** Locates a text field by its exact label. */
export const field = (within: Locator, name: string): Locator =>
  within.getByRole('textbox', { name, exact: true });

/** Asserts that the wizard shows `message` and disables Next and Finish. */
export async function expectWizardBlocked(wizard: Locator, message: string | RegExp): Promise<void> {
  await wizard.getByText(message).first().waitFor();
  for (const name of ['Next >', 'Finish']) {
    const forward = button(wizard, name);
    if (await forward.isVisible()) expect(await forward.isDisabled()).toBe(true);
  }
}

/** Enters a value and asserts that the wizard rejects it. Further cases belong in `wizard-errors.slow.test.ts`. */
export async function expectValueRejected(
  driver: UiDriver,
  wizard: Locator,
  target: Locator,
  text: string,
  message: string | RegExp,
): Promise<void> {
  await driver.fill(target, text);
  await expectWizardBlocked(wizard, message);
}

/** Checks the server screen's layout and accessibility. After a problem, the test continues and then fails. */
export async function checkScreen({ page }: Pick<UiDriver, 'page'>, screen: string): Promise<void> {
  expect.soft(await findScreenProblems(page, screen, SERVER_SCREEN)).toEqual([]);
}

/** Clicks Next and waits for the next page's heading. */
export async function goToNextPage(
  driver: UiDriver,
  wizard: Locator,
  heading: string | RegExp,
): Promise<void> {
  await clickNext(driver, wizard);
  await wizard.getByRole('heading', { name: heading }).waitFor();
}

/** Clicks Back `pages` times. */
export async function goBack(driver: UiDriver, wizard: Locator, pages: number): Promise<void> {
  for (let page = 0; page < pages; page += 1) await driver.press(button(wizard, '< Back'));
}

/** Clicks Cancel and waits for the wizard to close. */
export async function cancelWizard(driver: UiDriver, wizard: Locator): Promise<void> {
  await driver.press(button(wizard, 'Cancel'));
  await wizard.waitFor({ state: 'hidden' });
}
