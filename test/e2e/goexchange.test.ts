import type { Locator } from 'playwright-core';
import { expect, inject, it } from 'vitest';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { oneLicence } from '../support/one-licence.ts';
import type { Hands } from '../support/play/hands.ts';
import { keyboardHands } from '../support/play/keyboard-hands.ts';
import { answer, button, next, objectiveDone, openConsole } from '../support/play/moves.ts';
import { Desk } from '../support/screens/desk.ts';
import { importRun, visit } from '../support/screens/visitor.ts';

const offered = (within: Locator) =>
  within.getByRole('radio').evaluateAll((radios) => radios.map((radio) => radio.getAttribute('value')));

/** Skips to the next event until the objective is met. */
async function skipUntil(hands: Hands, title: string): Promise<void> {
  const { page } = hands;
  while ((await objectiveDone(hands, title).count()) === 0) {
    await page.getByRole('button', { name: 'Next event' }).click();
    await page.getByRole('radio', { name: 'Pause', checked: true }).waitFor();
  }
}

it('GOexchange ignores a virtual server that fails over until it is relicensed (X-2, X-4, X-5, GX-3, GX-4)', async () => {
  const page = await visit(await workerBrowser(), inject('baseUrl'));
  await importRun(page, oneLicence());
  await new Desk(page).screenOf('NODE1');
  const hands = keyboardHands(page);

  // Scenario 1: each node hosts one virtual server.
  const setup = await openConsole(hands, 'NODE1', ['All Programs', 'GOexchange', 'GOexchange Setup']);
  await next(hands, setup);
  expect(await offered(setup)).toEqual(['EVS1']);
  await next(hands, setup);
  await hands.press(button(setup, 'Finish'));
  const window = await openConsole(hands, 'NODE1', ['All Programs', 'GOexchange', 'GOexchange Console']);
  const tree = window.getByRole('treegrid');
  const list = window.getByRole('grid');
  await hands.command(window, tree, 'NODE1', ['New Job...']);
  await hands.press(button(window, 'OK'));
  await hands.openRow(list, 'Maintenance 1');
  await hands.press(button(window, 'OK'));
  await tree.getByRole('row', { name: 'NODE1 (Maintenance scheduled)' }).waitFor();
  expect(await tree.textContent()).not.toContain('EVS');

  // Scenario 2: NODE2 fails before the job begins.
  await skipUntil(hands, 'Complete maintenance on the EVS1 stores');
  await hands.selectRow(tree, 'History');
  await hands.openRow(list, 'Maintenance 1');
  const report = await window.getByRole('region', { name: 'Report' }).textContent();
  expect(report).toMatch(/Completed.*Ignored on this nodeEVS2.*Mailbox Store \(EVS1\)/s);
  expect(report).not.toContain('Store (EVS2)');
  await page.keyboard.press('Escape');
  await hands.command(window, tree, 'NODE1', ['License Wizard...']);
  await hands.press(window.getByRole('radio', { name: 'EVS2' }));
  expect(await offered(window)).toEqual(['EVS1', 'EVS2']);
  await next(hands, window);
  await hands.press(button(window, 'Finish'));
  await hands.selectRow(tree, 'Jobs');
  await hands.command(window, list, 'Maintenance 1', ['Run Now']);
  await window.getByText('120 users will be unable to access their mailboxes on EVS2').waitFor();
  await answer(hands, window, 'Yes');
  await skipUntil(hands, 'Complete maintenance on the EVS2 stores');
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
