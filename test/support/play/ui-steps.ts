import type { Locator, Page } from 'playwright-core';
import { rowWithText, type UiDriver } from './ui-driver.ts';

/** At 60× speed, 30 simulated minutes take 30 seconds. A busy machine can take much longer. */
export const FAST_FORWARD_TIMEOUT_MS = 180_000;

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

/** Selects a simulation speed by its label. */
export async function selectSpeed(driver: UiDriver, speed: string): Promise<void> {
  await driver.press(driver.page.getByRole('radio', { name: speed }));
}

/** Runs at 60× until an element appears, then pauses. Restores the speed if a failure resets it. */
export async function fastForwardUntil(driver: UiDriver, until: Locator): Promise<void> {
  const slowed = driver.page.getByRole('radio', { name: 'Real time', checked: true });
  while (!(await until.first().isVisible())) {
    await selectSpeed(driver, '60×');
    await until.or(slowed).first().waitFor({ timeout: FAST_FORWARD_TIMEOUT_MS });
  }
  await selectSpeed(driver, 'Pause');
}

/** Clicks "Skip ahead until done" repeatedly until an element appears. */
export async function skipAheadUntil(driver: UiDriver, until: Locator): Promise<void> {
  const skip = button(driver.page, 'Skip ahead until done');
  const isVisible = () => until.first().isVisible();
  while (!(await isVisible())) {
    await skip.or(until).first().waitFor();
    if (await isVisible()) return;
    await driver.press(skip);
    await driver.page.getByRole('radio', { name: 'Pause', checked: true }).waitFor();
  }
}

const MAX_SKIPS = 100;

/** Selects "Skip ahead" repeatedly until an element appears. The clock stops at each event. */
export async function skipUntil(driver: UiDriver, until: Locator): Promise<void> {
  const { page } = driver;
  for (let skips = 0; skips < MAX_SKIPS; skips += 1) {
    await page.getByRole('radio', { name: 'Pause', checked: true }).or(until).first().waitFor();
    if (await until.first().isVisible()) return;
    await driver.press(page.getByRole('button', { name: 'Skip ahead', exact: true }));
  }
  throw new Error(`${until} did not appear within ${MAX_SKIPS} events`);
}

/** Locates a completed objective. */
export function completedObjective(driver: UiDriver, title: string): Locator {
  return driver.page.getByRole('listitem').filter({ hasText: `${title} (complete)` });
}
