import type { Locator } from 'playwright-core';
import type { UiDriver } from './ui-driver.ts';
import { openConsole } from './ui-steps.ts';
import { goToNextPage } from './wizards.ts';

const TITLE = 'Exchange Server 2003 Setup';

/** Advances Exchange Setup to Component Selection. */
export async function openComponentSelection(driver: UiDriver, node: string): Promise<Locator> {
  const window = await openConsole(driver, node, ['Exchange CD', 'Setup'], TITLE);
  await goToNextPage(driver, window, 'License Agreement');
  await driver.press(window.getByRole('radio', { name: 'I agree', exact: true }));
  await goToNextPage(driver, window, 'Component Selection');
  return window;
}

/** Sets the action of the first row of Component Selection. */
export const chooseAction = (driver: UiDriver, window: Locator, action: string): Promise<void> =>
  driver.choose(window.getByRole('button', { name: /Action for Microsoft Exchange/ }).first(), action);
