import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { createSession } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems, SMALL_LAPTOP } from '../support/browser.ts';
import { wrappingUpSession } from '../support/cases.ts';
import { clockAt, setSpeed, skipButton } from '../support/play/controls.ts';
import { button } from '../support/play/ui-steps.ts';
import { showClusterView } from '../support/screens/cluster-view.ts';
import { importRun, importText } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';
import { startYear } from '../support/years.ts';

const MAX_CONTROLS = 18;

const start = (id: string) => createSession({ level: getBuiltInLevel(id), seed: 1 });

function startQuarter() {
  const session = startYear(4);
  session.submit({ type: 'startQuarter' });
  return session;
}

/** Lists the controls in the window. A radio button counts through its label. */
const listControls = (page: Page) =>
  page.evaluate(() =>
    [...document.querySelectorAll('button, a[href], input, select, summary')]
      .map((control) => control.closest('label') ?? control)
      .filter((control) => {
        const { left, top, width, height } = control.getBoundingClientRect();
        return width > 4 && control.contains(document.elementFromPoint(left + width / 2, top + height / 2));
      })
      .map((control) => control.getAttribute('aria-label') ?? control.textContent),
  );

it.each([
  ['lab', () => start('70-patch-with-a-drain')],
  ['case', () => start('63-dead-storage-path')],
  ['shift', () => start('36-fifteen-minutes')],
  ['challenge', () => start('59-design-inherited-cluster')],
  ['year', startQuarter],
])('a %s opens with few controls, and the racks take most of the width', async (_, create) => {
  const page = await sharedGamePage();
  await page.setViewportSize(SMALL_LAPTOP);
  await importText(page, JSON.stringify(create().save()));
  await page.locator('.rack-landmarks').waitFor({ state: 'attached' });
  await page.locator('.side, .challenge-results').waitFor();
  const controls = await listControls(page);
  expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(MAX_CONTROLS);
  expect((await page.locator('.room-canvas').boundingBox())?.width).toBeGreaterThan(0.6 * SMALL_LAPTOP.width);
});

it('runs what the trainee starts, and offers to resume after a pause', async () => {
  const page = await sharedGamePage();
  await importRun(page, start('03-one-road-too-few'));
  await page.getByRole('img', { name: /all \d+ users are working/ }).waitFor();
  await button(page, 'Open wiring list').press('Enter');
  await page.locator('.top-pace[data-reason=idle]').waitFor();
  await button(page, 'Press the power button on NODE1').press('Enter');
  await page.getByRole('img', { name: /users cannot work/ }).waitFor();
  await clockAt(page, 1).waitFor();
  await setSpeed(page, 'Pause');
  await page.getByText('The clock is paused.').waitFor();
  expect(await skipButton(page).textContent()).toMatch(/^Skip until /);
  await page.getByRole('button', { name: /At risk/ }).press('Enter');
  await page
    .getByRole('dialog')
    .getByText(/“Public” network carries no heartbeats/)
    .waitFor();
  await page.keyboard.press('Escape');
  expect(await findScreenProblems(page, 'paused during work')).toEqual([]);
  await button(page, 'Resume').press('Enter');
  await clockAt(page, 1).waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('carries a diagnosis from the selected component into the report', async () => {
  const page = await sharedGamePage();
  await importRun(page, wrappingUpSession('28-the-red-light', 1));
  await showClusterView(page);
  await page.locator('[data-selection^="network:"]').first().press('Enter');
  await button(page, 'Name as the cause…').press('Enter');
  const component = await page.getByLabel('Faulty component').inputValue();
  const cause = page.getByLabel('Root cause');
  expect(await cause.locator('option[value=mailLoop]').count()).toBe(0);
  await cause.selectOption('networkRole');
  await button(page, 'Note for the report').press('Enter');
  await button(page, 'Close incident…').press('Enter');
  expect([await page.getByLabel('Faulty component').inputValue(), await cause.inputValue()]).toEqual([
    component,
    'networkRole',
  ]);
  expect(component).toMatch(/^(Public|Private)$/);
});
