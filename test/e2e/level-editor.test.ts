import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, inject, test } from 'vitest';
import { axeViolations } from '../support/axe.ts';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { setSpeed } from '../support/play/controls.ts';
import { CABLES } from '../support/play/level-one.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { openEditor } from '../support/screens/editor-page.ts';
import { waitForPendingWrites } from '../support/screens/game-page.ts';
import { sharedDesktopPage, sharedGamePage } from '../support/screens/shared-page.ts';

const baseUrl = inject('baseUrl');

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();

const write = (page: Page, label: string, text: string) =>
  page.getByRole('textbox', { name: `${label} (English)` }).fill(text);

async function takeFromShelf(page: Page, part: string): Promise<void> {
  await press(page, `Install: ${part}`);
  await press(page, 'Install in rack');
  await page.getByRole('dialog').getByText('was installed in rack A').waitFor();
}

async function backToEditor(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Stop recording' }).click();
  await page.getByRole('heading', { name: 'Hardware' }).waitFor();
}

/** Installs a second server and a storage array, and cables both servers and the array. */
async function installHardware(page: Page): Promise<void> {
  await press(page, 'Open rack room');
  await press(page, 'Parts shelf');
  await takeFromShelf(page, 'Server, Fibre Channel');
  await takeFromShelf(page, 'Storage array, Fibre Channel');
  await press(page, 'Close');
  const driver = createPointerDriver(page);
  for (const [from, to] of CABLES) await driver.connect(from, to);
  await backToEditor(page);
  await press(page, 'Apply');
  await page.getByText('7 devices and 16 cables.').waitFor();
}

/** Records a starting state in which the second node is off. */
async function prepareStart(page: Page): Promise<void> {
  await page
    .getByRole('combobox', { name: 'Preset' })
    .selectOption('Active/passive cluster with one Exchange Virtual Server');
  await press(page, 'Record setup steps');
  await createPointerDriver(page).pressPower('NODE2');
  await setSpeed(page, '60×');
  await press(page, 'NODE2 screen');
  await page.getByText('No signal').waitFor();
  await backToEditor(page);
  await press(page, 'Apply');
  await page.getByText('1 custom setup step runs after the preset.').waitFor();
}

/** Turns on the second node and completes the level. The medal card disappears too soon to wait for. */
async function win(page: Page): Promise<void> {
  await createPointerDriver(page).pressPower('NODE2');
  await setSpeed(page, '60×');
  await page.getByRole('heading', { name: 'Level complete' }).waitFor();
}

test('a new level is created, validated, exported and completed in another browser', async () => {
  const page = await sharedGamePage('#/course/library');
  await openEditor(page);
  await page.getByRole('heading', { name: 'Level editor: 30-my-level' }).waitFor();
  await write(page, 'Title', 'The sleeping node');
  await write(page, 'One-line summary', 'Somebody has switched a server off.');
  await write(page, 'Briefing', 'NODE2 is off.\n\nSwitch it on.');
  await installHardware(page);
  await prepareStart(page);

  await press(page, 'Add objective');
  await write(page, 'Display text', 'Both nodes are in the cluster');
  for (const hint of ['Hint 1: Clue', 'Hint 2: Approach', 'Hint 3: Step by step'])
    await write(page, hint, 'Press the power button of NODE2.');
  await page.getByRole('combobox', { name: 'Checked again at closing' }).selectOption('standing');
  await press(page, 'Add constraint');
  await page.getByRole('combobox', { name: 'Rule' }).selectOption('Keep a server running');
  await page.getByRole('textbox', { name: 'Diagnosis time per incident' }).fill('5m');
  await press(page, 'Record run');
  await win(page);
  await backToEditor(page);
  await press(page, 'Save as reference solution');
  await page.getByText('The reference solution has 1 step.').waitFor();
  await press(page, 'Generate silver and bronze runs');
  await page.getByText('2 faulty runs were added.').waitFor();

  // The draft and its undo history survive a reload.
  await page.reload();
  await page.getByText('The reference solution has 1 step.').waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await press(page, 'Undo');
  await page.getByText('pulls-node1-nic1-often').waitFor({ state: 'detached' });
  await press(page, 'Generate silver and bronze runs');
  await page.getByText('2 faulty runs were added.').waitFor();
  await press(page, 'Validate');
  await page.getByText('The reference solution earns gold with all 25 tested seeds').waitFor();

  const exported = page.waitForEvent('download');
  await press(page, 'Export');
  const zip = readFileSync(await (await exported).path());
  await press(page, 'Undo');
  await page.getByText('Validation passed').waitFor({ state: 'detached' });
  expect(pageProblems(page)).toEqual([]);

  const other = await newPage(await workerBrowser());
  await other.goto(`${baseUrl}#/course/library`);
  const file = { name: '30-my-level.zip', mimeType: 'application/zip', buffer: zip };
  await other.locator('input[accept*=zip]').setInputFiles(file);
  const card = other.getByRole('article', { name: 'The sleeping node' });
  await card.getByRole('link', { name: 'The sleeping node' }).click();
  await other.getByText('Do not unplug, turn off or restart NODE1.').waitFor();
  await press(other, 'Enter the rack room');
  await win(other);
  await other.goto(`${baseUrl}#/course/library`);
  await card.getByText('Gold').waitFor();
  expect(pageProblems(other)).toEqual([]);
});

test('the Active Directory faults start with a target that they can affect', async () => {
  const page = await sharedDesktopPage('#/course/library');
  await openEditor(page, '02-two-of-everything');
  await press(page, 'Remove Fault 1');
  await press(page, 'Add fault');
  const kind = page.getByRole('combobox').filter({ has: page.locator('option[value=objectDeleted]') });
  const readField = (name: string) => page.getByRole('textbox', { name, exact: true }).inputValue();
  await kind.selectOption('objectDeleted');
  await expect.poll(() => readField('Resource')).toBe('EVS1 Network Name');
  await kind.selectOption('controllerRestart');
  await expect.poll(() => readField('Device')).toBe('DC1');
});

test('client access and firewall settings are edited in a copy of level 50', async () => {
  const page = await sharedDesktopPage('#/course/library');
  await openEditor(page, '50-webmail-tickets');
  const field = (name: string) => page.getByRole('textbox', { name, exact: true });
  const enter = async (name: string, text: string) => {
    await field(name).fill(text);
    await field(name).blur();
  };
  expect(await field('Outlook Web Access host name').inputValue()).toBe('mail.corp.example');
  expect(await page.getByRole('combobox', { name: 'Fault', exact: true }).inputValue()).toBe('change');
  await enter('Server subnet', '');
  await enter('Behind the router', '');
  await enter('Behind the router', '3');
  await press(page, 'Add fault');
  await page.getByRole('combobox', { name: 'Fault type' }).selectOption('firewall');
  await enter('Separated nodes', 'NODE1');
  await page.getByRole('link', { name: 'Enter at least two lines' }).waitFor();
  await enter('Separated nodes', 'NODE1, WEB1\nNODE2');
  await page.getByRole('checkbox', { name: 'Heartbeats' }).press('Space');
  await page.getByRole('button', { name: 'Preview' }).waitFor();
  await waitForPendingWrites(page);
  await page.reload();
  expect(await field('Separated nodes').inputValue()).toBe('NODE1, WEB1\nNODE2');
  expect(await field('Behind the router').inputValue()).toBe('3');
  expect(await page.getByRole('checkbox', { name: 'Heartbeats' }).isChecked()).toBe(true);
  expect(pageProblems(page)).toEqual([]);
});

test('a copy of a current cluster lab keeps its generation when its users are edited', async () => {
  const page = await sharedDesktopPage('#/course/library');
  await openEditor(page, '70-patch-with-a-drain');
  const users = page.getByRole('textbox', { name: 'Users', exact: true });
  expect(await users.inputValue()).toBe('300');
  await users.fill('750');
  await users.blur();
  await press(page, 'Preview');
  await page.getByText(/750/).first().waitFor();
  expect(pageProblems(page)).toEqual([]);
});
