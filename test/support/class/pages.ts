import type { Browser, Page } from 'playwright-core';
import { newPage } from '../browser.ts';
import type { ServerProcess } from './server-process.ts';

export async function signInAsInstructor(browser: Browser, { url, password }: ServerProcess): Promise<Page> {
  const page = await newPage(browser);
  await page.goto(`${url}/#/trainer`);
  await page.getByLabel('Password').fill(password);
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Create class' }).waitFor();
  return page;
}

export const readDisplayedPin = async (page: Page): Promise<string> =>
  ((await page.locator('.class-pin').textContent()) ?? '').replace(/\s/g, '');

export async function joinClass(
  page: Page,
  { url }: ServerProcess,
  pin: string,
  name: string,
): Promise<Page> {
  await page.goto(`${url}/#/class`);
  await page.getByLabel('PIN', { exact: true }).fill(pin);
  await page.getByLabel('Your name').fill(name);
  await page.keyboard.press('Enter');
  return page;
}
