import type { Locator, Page } from 'playwright-core';
import { clockAt, menuButton, type Speed, skipButton } from './controls.ts';
import { rowWithText, type UiDriver } from './ui-driver.ts';

/** Locates a button by its exact name. */
export function button(within: Locator | Page, name: string): Locator {
  return within.getByRole('button', { name, exact: true });
}

export async function clickNext(driver: UiDriver, wizard: Locator): Promise<void> {
  await driver.press(button(wizard, 'Next >'));
}

/** Clicks a button in a window's message box and waits for the box to close. */
export async function answerMessageBox(driver: UiDriver, window: Locator, choice: string): Promise<void> {
  const box = window.getByRole('alertdialog');
  await driver.press(button(box, choice));
  await box.waitFor({ state: 'hidden' });
}

/** Locates a running server's desktop. */
export function desktopOf(driver: UiDriver, node: string): Locator {
  return driver.page.getByRole('region', { name: node, exact: true });
}

/** Switches the open screen to another server. */
export async function switchScreen(driver: UiDriver, node: string): Promise<void> {
  await driver.press(button(driver.page, `${node} screen`));
}

/** Locates a window by title on the visible desktop. */
export function windowByTitle(driver: UiDriver, title: string): Locator {
  return driver.page.getByRole('dialog', { name: title }).filter({ visible: true });
}

/** Starts a program from the Start menu and waits for its window. */
export async function openConsole(
  driver: UiDriver,
  node: string,
  path: readonly string[],
  title = path.at(-1) ?? '',
): Promise<Locator> {
  await driver.menu(button(desktopOf(driver, node), 'Start'), path);
  const window = windowByTitle(driver, title);
  await window.waitFor();
  return window;
}

/** Locates a resource's row when its state is Online. */
export function onlineResourceRow(list: Locator, resource: string): Locator {
  return rowWithState(list, resource, 'Online');
}

/** Locates a resource's row when its state is Offline. Offline Pending does not match. */
export function offlineResourceRow(list: Locator, resource: string): Locator {
  return rowWithState(list, resource, 'Offline');
}

function rowWithState(list: Locator, resource: string, state: string): Locator {
  return rowWithText(list, resource).filter({ has: list.page().getByText(state, { exact: true }) });
}

/** Selects a command in the speed menu. */
export async function selectSpeed(driver: UiDriver, speed: Speed): Promise<void> {
  await driver.menu(menuButton(driver.page, 'speed'), [speed]);
  await driver.page.locator('.app-menu').waitFor({ state: 'detached' });
}

/** Runs at 60× until an element appears, then pauses. Restores the speed if a failure resets it. */
export async function fastForwardUntil(driver: UiDriver, until: Locator): Promise<void> {
  const slowed = clockAt(driver.page, 1);
  while (!(await until.first().isVisible())) {
    await selectSpeed(driver, '60×');
    await until.or(slowed).first().waitFor();
  }
  await selectSpeed(driver, 'Pause');
}

const MAX_SKIPS = 100;

/** Pauses the clock, and uses the skip control until an element appears. */
export async function skipUntil(driver: UiDriver, until: Locator): Promise<void> {
  const { page } = driver;
  const confirm = button(page, 'Skip anyway');
  const isDone = () => until.first().isVisible();
  if (await page.locator('.top-pace:not([data-reason=paused]) .top-pause').isVisible())
    await selectSpeed(driver, 'Pause');
  for (let skips = 0; skips < MAX_SKIPS; skips += 1) {
    await page.locator('.top-pace:not([data-pace=nextEvent])').or(until).first().waitFor();
    if (await isDone()) return;
    await driver.press(skipButton(page));
    if (await confirm.isVisible()) await driver.press(confirm);
  }
  throw new Error(`${until} did not appear within ${MAX_SKIPS} skips`);
}

/** Locates a completed objective. */
export function completedObjective(driver: UiDriver, title: string): Locator {
  return driver.page.getByRole('listitem').filter({ hasText: `${title} (complete)` });
}
