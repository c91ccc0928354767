import { readFileSync } from 'node:fs';
import type { Browser, FrameLocator, Locator, Page } from 'playwright-core';
import { newPage } from '../browser.ts';
import type { ServerProcess } from './server-process.ts';

const MAX_TAB_PRESSES = 200;

export async function signInAsInstructor(browser: Browser, { url, password }: ServerProcess): Promise<Page> {
  const page = await newPage(browser);
  await page.goto(`${url}/#/trainer`);
  await page.getByLabel('Password').fill(password);
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: 'New course' }).waitFor();
  return page;
}

/** Goes from the instructor's home page to the form for a class or an exam session without a course. */
export async function openStandaloneForm(page: Page, kind: 'class' | 'exam session'): Promise<void> {
  await page.getByRole('link', { name: 'New course' }).click();
  await page.getByText('Without a course').click();
  await page.getByRole('link', { name: `Standalone ${kind}` }).click();
  await page.getByRole('heading', { name: `Standalone ${kind}` }).waitFor();
}

export async function openCoursePage(page: Page, name: 'Teach' | 'People' | 'Grades'): Promise<void> {
  const tabs = page.getByRole('navigation', { name: 'Course pages' });
  await tabAndPress(tabs.getByRole('link', { name }));
  await tabs.locator('[aria-current]', { hasText: name }).waitFor();
}

/** Opens the More menu whose subject begins with this text, and returns one of its commands. */
export async function findInMenu(page: Page, subject: string, command: string): Promise<Locator> {
  await tabAndPress(page.getByRole('button', { name: `More: ${subject}` }));
  return page.getByRole('menuitem', { name: command, exact: true });
}

export const readDisplayedPin = async (page: Page): Promise<string> =>
  ((await page.locator('.class-pin').textContent()) ?? '').replace(/\s/g, '');

export async function joinClass(
  page: Page,
  { url }: Pick<ServerProcess, 'url'>,
  pin: string,
  name: string,
): Promise<Page> {
  await page.goto(`${url}/#/class`);
  await page.getByLabel('PIN', { exact: true }).fill(pin);
  await page.getByLabel('Your name').fill(name);
  await page.keyboard.press('Enter');
  return page;
}

/**
 * Moves the focus to a control with Tab, or with the Down Arrow key in a menu, and presses a key. This proves
 * that a keyboard user can reach the control.
 */
export async function tabAndPress(control: Locator, key = 'Enter'): Promise<void> {
  const { keyboard } = control.page();
  const element = await control.elementHandle();
  // A disabled button can have the focus, but ignores the key.
  await element?.waitForElementState('enabled');
  const nextKey = (await element?.getAttribute('role')) === 'menuitem' ? 'ArrowDown' : 'Tab';
  for (let presses = 0; presses < MAX_TAB_PRESSES; presses++) {
    if (await element?.evaluate((node) => node === node.ownerDocument.activeElement))
      return keyboard.press(key);
    await keyboard.press(nextKey);
  }
  throw new Error(`The keyboard does not reach ${control}`);
}

/** Activates a control with the keyboard, and returns the contents of the file that it downloads. */
export async function downloadWith(control: Locator): Promise<Buffer> {
  const [download] = await Promise.all([control.page().waitForEvent('download'), tabAndPress(control)]);
  return readFileSync(await download.path());
}

/** Closes the briefing with which a class run begins. */
export async function closeBriefing(page: Page | FrameLocator): Promise<void> {
  await page.locator('dialog:has(.briefing-sheet)').getByRole('button', { name: 'Close' }).click();
}
