import type { Page } from 'playwright-core';
import { expect, inject, it } from 'vitest';
import { newPage, pageProblems, VIEWPORTS, workerBrowser } from '../support/browser.ts';
import { layoutProblems } from '../support/layout.ts';
import { menuButton } from '../support/play/controls.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';

const barOf = (page: Page) => page.getByRole('navigation', { name: 'Main navigation' });
const title = (page: Page, name: string) => page.getByRole('heading', { level: 1, name, exact: true });

it('the navigation bar opens each section by keyboard and marks the current page', async () => {
  const page = await sharedDesktopPage('#/');
  // The first Tab press starts at the top only after a page load.
  await page.reload();
  const bar = barOf(page);
  await bar.waitFor();
  await page.keyboard.press('Tab');
  expect(await page.locator(':focus').textContent()).toBe('Skip to content');
  await page.keyboard.press('Enter');
  await page.locator('main:focus').waitFor();
  expect(await bar.getByRole('link', { name: 'Sandbox' }).getAttribute('href')).toBe('#/sandbox');
  for (const [link, heading] of [
    ['Learn', 'Course map'],
    ['Practice', 'Practice'],
    ['Exams', 'Exams'],
    ['Handbook', 'Handbook'],
    ['Class', 'Join a class'],
    ['Settings', 'Settings'],
    ['Cluster Room', 'Cluster Room'],
  ] as const) {
    await bar.getByRole('link', { name: link }).press('Enter');
    await title(page, heading).waitFor();
    expect(await bar.locator('[aria-current=page]').allTextContents()).toEqual([link]);
  }
  expect(pageProblems(page)).toEqual([]);
});

it('the German navigation bar fits on a phone', async () => {
  const page = await newPage(await workerBrowser(), { locale: 'de-DE', viewport: VIEWPORTS.phone });
  await page.goto(`${inject('baseUrl')}#/course`);
  const bar = page.getByRole('navigation', { name: 'Hauptnavigation' });
  await bar.getByRole('link', { name: 'Einstellungen' }).waitFor();
  expect((await bar.boundingBox())?.height).toBeLessThan(100);
  expect(await layoutProblems(page)).toEqual([]);
});

it('the navigation bar is hidden in the rack room and during an exam attempt', async () => {
  const page = await sharedDesktopPage('#/brief/01-first-cluster');
  await barOf(page).waitFor();
  await page.getByRole('button', { name: 'Enter the rack room' }).click();
  await menuButton(page, 'game').waitFor();
  expect(await barOf(page).count()).toBe(0);
  await page.goBack();
  await barOf(page).getByRole('link', { name: 'Exams' }).click();
  await page.getByRole('link', { name: 'Open: Cluster fundamentals' }).click();
  await page.getByRole('button', { name: 'Start exam' }).click();
  await page.getByText('Task 1 of').waitFor();
  expect(await barOf(page).count()).toBe(0);
  await page.goBack();
  await page.getByText('In progress').waitFor();
  await barOf(page).waitFor();
});

it('the class page explains what to do without a class server and links to the instructor sign-in', async () => {
  const page = await sharedDesktopPage('#/class');
  await page.getByText('This page is not hosted on a class server.').waitFor();
  expect(await page.locator('.class-join').textContent()).toMatch(/show it to the class.*certificate/);
  await page.getByLabel('PIN', { exact: true }).fill('123456');
  await page.getByLabel('Your name').fill('Anna');
  await page.keyboard.press('Enter');
  await page.getByRole('alert').getByText('No class server was found at this address.').waitFor();
  await page.getByRole('link', { name: 'Sign in as instructor' }).click();
  await title(page, 'Instructor dashboard').waitFor();
});
