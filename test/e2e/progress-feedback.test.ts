import type { Browser } from 'playwright-core';
import { beforeAll, expect, inject, test } from 'vitest';
import { createSession } from '#session';
import { loadLevel } from '../../src/courseware/load-level.ts';
import { axeViolations } from '../support/axe.ts';
import { newPage, pageProblems, VIEWPORTS, workerBrowser } from '../support/browser.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { skipUntil } from '../support/play/ui-steps.ts';
import { blockRackScene, importRun } from '../support/screens/game-page.ts';

const baseUrl = inject('baseUrl');
let browser: Browser;

beforeAll(async () => {
  browser = await workerBrowser();
});

test('a trainee sees step progress, the successful failover, the medal and the next step', async () => {
  const level = loadLevel('00-first-five-minutes');
  if (!level.ok) throw new Error('the level cannot be loaded');
  const session = createSession({ level: level.value, seed: 7 });
  const page = await newPage(browser, { viewport: VIEWPORTS.phone });
  await blockRackScene(page);
  await page.goto(`${baseUrl}#/`);
  await page.getByRole('main').waitFor();
  session.submit({ type: 'connectCable', cableKind: 'lan', from: 'NODE2/nic1', to: 'LAN-SW1/4' });
  await importRun(page, session);

  const now = page.getByRole('region', { name: 'Current objective' });
  await now.getByText('1 of 2', { exact: true }).waitFor();
  await now.getByText('Start both cluster nodes').waitFor();
  expect(await axeViolations(page)).toEqual([]);

  // The wiring list opens automatically when the rack room cannot be rendered.
  await page.getByRole('button', { name: 'Press the power button on NODE2' }).click();
  const driver = createPointerDriver(page);
  await skipUntil(driver, now.getByText('Survive the failure of a server'));
  await skipUntil(driver, page.getByText('NODE1 failed, and NODE2 took over automatically.'));
  await now.getByText('You have met all objectives.').waitFor();
  await page.getByText('You completed the level.').waitFor();

  const shown = await page.locator('.top-value dd').filter({ hasText: 'user-min' }).textContent();
  const [downtime] = shown?.match(/[\d,]+/) ?? [];
  await page.getByRole('link', { name: 'View debrief' }).click();
  await page.getByRole('heading', { name: `Downtime: ${downtime} user-minutes` }).waitFor();
  await page.getByRole('link', { name: 'Continue to the introduction' }).click();
  await page.evaluate('location.hash = "#/course"');
  const next = page.getByRole('region', { name: 'Up next' });
  await next.getByText('Introduction: Why clusters exist').waitFor();
  // Ignore download errors, because the test deliberately blocks the rack room code.
  expect(pageProblems(page).filter((problem) => problem.startsWith('uncaught'))).toEqual([]);
});
