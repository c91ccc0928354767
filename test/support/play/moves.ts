import type { Locator, Page } from 'playwright-core';
import { type Hands, lineOf } from './hands.ts';

/** At 60× speed, 30 simulated minutes take 30 seconds. A busy machine can take much longer. */
export const LONGEST_WAIT_MS = 180_000;

/** Locates a button by its exact name. */
export function button(within: Locator | Page, name: string): Locator {
  return within.getByRole('button', { name, exact: true });
}

export async function next(hands: Hands, wizard: Locator): Promise<void> {
  await hands.press(button(wizard, 'Next >'));
}

/** Clicks a button in a window's message box and waits for the box to close. */
export async function answer(hands: Hands, window: Locator, choice: string): Promise<void> {
  const box = window.getByRole('alertdialog');
  await hands.press(button(box, choice));
  await box.waitFor({ state: 'hidden' });
}

/** Locates a running server's desktop. */
export function desktopOf(hands: Hands, node: string): Locator {
  return hands.page.getByRole('region', { name: node, exact: true });
}

/** Locates a window by title on the visible desktop. */
export function windowCalled(hands: Hands, title: string): Locator {
  return hands.page.getByRole('dialog', { name: title }).filter({ visible: true });
}

/** Starts a program from the Start menu and waits for its window. */
export async function openConsole(
  hands: Hands,
  node: string,
  path: readonly string[],
  title = path.at(-1) ?? '',
): Promise<Locator> {
  await hands.menu(button(desktopOf(hands, node), 'Start'), path);
  const window = windowCalled(hands, title);
  await window.waitFor();
  return window;
}

/** Locates a resource's row when its state is Online. */
export function onlineIn(list: Locator, resource: string): Locator {
  return lineReading(list, resource, 'Online');
}

/** Locates a resource's row when its state is Offline. Offline Pending does not match. */
export function offlineIn(list: Locator, resource: string): Locator {
  return lineReading(list, resource, 'Offline');
}

function lineReading(list: Locator, resource: string, state: string): Locator {
  return lineOf(list, resource).filter({ has: list.page().getByText(state, { exact: true }) });
}

/** Selects a simulation speed by its label. */
export async function setPace(hands: Hands, pace: string): Promise<void> {
  await hands.press(hands.page.getByRole('radio', { name: pace }));
}

/** Runs at 60× until an element appears, then pauses. Restores the speed if a failure resets it. */
export async function letTimePass(hands: Hands, until: Locator): Promise<void> {
  const slowed = hands.page.getByRole('radio', { name: 'Real time', checked: true });
  while (!(await until.first().isVisible())) {
    await setPace(hands, '60×');
    await until.or(slowed).first().waitFor({ timeout: LONGEST_WAIT_MS });
  }
  await setPace(hands, 'Pause');
}

/** Clicks "Skip ahead until done" repeatedly until an element appears. */
export async function skipWork(hands: Hands, until: Locator): Promise<void> {
  const skip = button(hands.page, 'Skip ahead until done');
  const isThere = () => until.first().isVisible();
  while (!(await isThere())) {
    await skip.or(until).first().waitFor();
    if (await isThere()) return;
    await hands.press(skip);
    await hands.page.getByRole('radio', { name: 'Pause', checked: true }).waitFor();
  }
}

/** Locates a completed objective. */
export function objectiveDone(hands: Hands, title: string): Locator {
  return hands.page.getByRole('listitem').filter({ hasText: `${title} (complete)` });
}
