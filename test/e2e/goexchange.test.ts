import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { createGoExchangeSession } from '../support/goexchange-session.ts';
import { createKeyboardDriver } from '../support/play/keyboard-driver.ts';
import {
  answerMessageBox,
  button,
  clickNext,
  completedObjective,
  openConsole,
  skipUntil,
} from '../support/play/ui-steps.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { importRun } from '../support/screens/game-page.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';

const radioValues = (within: Locator) =>
  within.getByRole('radio').evaluateAll((radios) => radios.map((radio) => radio.getAttribute('value')));

it('GOexchange ignores a virtual server that fails over until it is relicensed (X-2, X-4, X-5, GX-3, GX-4)', async () => {
  const page = await sharedDesktopPage();
  await importRun(page, createGoExchangeSession());
  await new DesktopDriver(page).openScreen('NODE1');
  const driver = createKeyboardDriver(page);

  // Scenario 1: each node hosts one virtual server.
  const setup = await openConsole(driver, 'NODE1', ['All Programs', 'GOexchange', 'GOexchange Setup']);
  await clickNext(driver, setup);
  expect(await radioValues(setup)).toEqual(['EVS1']);
  await clickNext(driver, setup);
  await driver.press(button(setup, 'Finish'));
  const window = await openConsole(driver, 'NODE1', ['All Programs', 'GOexchange', 'GOexchange Console']);
  const tree = window.getByRole('treegrid');
  const list = window.getByRole('grid');
  await driver.command(window, tree, 'NODE1', ['New Job...']);
  await driver.press(button(window, 'OK'));
  await driver.openRow(list, 'Maintenance 1');
  await driver.press(button(window, 'OK'));
  await tree.getByRole('row', { name: 'NODE1 (Maintenance scheduled)' }).waitFor();
  expect(await tree.textContent()).not.toContain('EVS');

  // Scenario 2: NODE2 fails before the job begins.
  await skipUntil(driver, completedObjective(driver, 'Complete maintenance on the EVS1 stores'));
  await driver.selectRow(tree, 'History');
  await driver.openRow(list, 'Maintenance 1');
  const report = await window.getByRole('region', { name: 'Report' }).textContent();
  expect(report).toMatch(/Completed.*Ignored on this nodeEVS2.*Mailbox Store \(EVS1\)/s);
  expect(report).not.toContain('Store (EVS2)');
  await page.keyboard.press('Escape');
  await driver.command(window, tree, 'NODE1', ['License Wizard...']);
  await driver.press(window.getByRole('radio', { name: 'EVS2' }));
  expect(await radioValues(window)).toEqual(['EVS1', 'EVS2']);
  await clickNext(driver, window);
  await driver.press(button(window, 'Finish'));
  await driver.selectRow(tree, 'Jobs');
  await driver.command(window, list, 'Maintenance 1', ['Run Now']);
  await window.getByText('120 users will be unable to access their mailboxes on EVS2').waitFor();
  await answerMessageBox(driver, window, 'Yes');
  await skipUntil(driver, completedObjective(driver, 'Complete maintenance on the EVS2 stores'));
  expect(pageProblems(page)).toEqual([]);
});
