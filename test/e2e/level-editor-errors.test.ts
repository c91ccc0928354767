import type { Locator, Page } from 'playwright-core';
import { expect, inject, test } from 'vitest';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { openEditor } from '../support/screens/editor-page.ts';
import { exportRun, openWithFakeClock, waitForPendingWrites } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';

async function createLevel(template?: string, courseMap?: Page): Promise<Page> {
  const page = courseMap ?? (await sharedDesktopPage('#/course/library'));
  await openEditor(page, template);
  return page;
}

const textbox = (page: Page, name: string) => page.getByRole('textbox', { name }).first();

/** Waits until a control is marked as invalid and described by the message. */
async function expectError(control: Locator, message: string): Promise<void> {
  const describe = () =>
    control.evaluate((element) => {
      const [id = ''] = element.getAttribute('aria-describedby')?.split(' ') ?? [];
      return `${element.getAttribute('aria-invalid')}: ${element.ownerDocument.getElementById(id)?.textContent}`;
    });
  await expect.poll(describe, { timeout: 10_000 }).toContain(`true: ${message}`);
}

const WRONG_INPUTS = [
  ['Users', '0', 'Enter a whole number from 1 to 100,000'],
  ['Users', '1.000', 'Enter a whole number from 1 to 100,000'],
  ['Users', '', 'Enter a whole number from 1 to 100,000'],
  ['Play time (minutes)', '999', 'Enter a whole number from 1 to 240'],
  ['Start time', '25:00', 'Enter a time from 00:00 to 23:59'],
  ['Time limit', '4 hours', 'Enter a duration with its unit'],
  ['Title (English)', 'x'.repeat(201), 'This text has 201 characters. Shorten it to 60 characters or fewer.'],
  ['One-line summary (English)', '   ', 'Fill in this field.'],
  ['Names and addresses (English)', 'MAILCLUS', 'Write each line as a name, a colon, and a value'],
  ['Hint 2: Approach (English)', '', 'Fill in this field.'],
  ['Display text (German)', '{hit:gone|NODE1}', 'A placeholder in this text refers to the fault “gone”'],
  ['Minimum delay', '9h', 'The start of the time window (9h) is later than its end (90m).'],
  ['Maximum delay', '-5', 'Enter a duration with its unit'],
  ['Device', 'PDU-X', 'The device "PDU-X" was not found.'],
] as const;

test('each kind of wrong input is reported at its field', async () => {
  const page = await createLevel('02-two-of-everything');
  const preview = page.getByRole('button', { name: 'Preview' });
  for (const [label, input, message] of WRONG_INPUTS) {
    const field = textbox(page, label);
    const valid = await field.inputValue();
    await field.fill(input);
    await field.blur();
    await expectError(field, message);
    await page.getByRole('link', { name: message }).press('Enter');
    expect(await field.evaluate((element) => element.matches(':focus'))).toBe(true);
    await field.fill(valid);
    await field.blur();
    await preview.waitFor();
  }
  await page.getByRole('button', { name: 'Remove Fault 1' }).click();
  await expectError(page.getByRole('combobox', { name: 'Fault', exact: true }), 'Select a fault.');
  expect(pageProblems(page)).toEqual([]);
});

test('a blank level lists what is missing, in one language', async () => {
  const page = await createLevel();
  const summary = page.getByRole('region', { name: 'Still to do' });
  await summary.waitFor();
  expect(await page.locator('[aria-invalid=true], [data-kind=error]').count()).toBe(0);
  expect(await summary.getByRole('link').allTextContents()).toEqual([
    'Title (English): Fill in this field.',
    'One-line summary (English): Fill in this field.',
    'Briefing (English): Enter at least one paragraph.',
    'Objectives: Add at least one objective.',
    'Reference solution and faulty runs: Record a run and save it as the reference solution.',
  ]);
  await page.getByRole('button', { name: 'Add objective' }).click();
  await textbox(page, 'Number of nodes').fill('9');
  await expectError(textbox(page, 'Number of nodes'), 'Enter a whole number from 1 to 8');
  const skill = page.getByRole('checkbox', { name: 'cluster setup' });
  await skill.uncheck();
  await expectError(skill, 'Select one to four skills.');
  await page.getByRole('button', { name: /^Problems/ }).press('Enter');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await page.keyboard.type('My level');
  expect(await textbox(page, 'Title (English)').inputValue()).toBe('My level');
  expect(await findScreenProblems(page, 'editor errors')).toEqual([]);
  expect(pageProblems(page)).toEqual([]);
});

test('the default backup job can be turned off', async () => {
  const page = await createLevel('02-two-of-everything');
  const job = page.getByRole('combobox', { name: 'Default backup job' });
  await job.selectOption('Off');
  await page.getByRole('button', { name: 'Preview' }).waitFor();
  await waitForPendingWrites(page);
  await page.reload();
  expect(await job.inputValue()).toBe('none');
  await page.getByRole('button', { name: 'Undo' }).click();
  expect(await job.inputValue()).toBe('automatic');
});

test('a level with only German text can be played in English', async () => {
  const page = await createLevel('02-two-of-everything');
  const title = await textbox(page, 'Title (German)').inputValue();
  await page.getByRole('checkbox', { name: 'English' }).uncheck();
  await page.getByRole('checkbox', { name: 'German' }).click();
  await page.getByText('A level needs at least one language.').waitFor();
  await page.getByRole('checkbox', { name: 'English' }).check();
  expect(await textbox(page, 'Title (English)').inputValue()).toBe(title);
  await page.getByRole('button', { name: 'Undo' }).click();
  await page.getByRole('button', { name: 'Preview' }).click();
  expect(await page.getByRole('heading', { name: title, exact: true }).getAttribute('lang')).toBe('de');
  await page.getByRole('button', { name: 'Enter the rack room' }).click();
  expect(await page.locator('.top-level').getAttribute('lang')).toBe('de');
  expect(pageProblems(page)).toEqual([]);
});

test('two tabs keep each other’s edits, and a preview plays the edited level', async () => {
  const page = await createLevel('02-two-of-everything');
  const other = await page.context().newPage();
  await other.goto(page.url());
  await textbox(other, 'Title (English)').fill('From the second tab');
  await other.keyboard.press('Tab');
  await expect.poll(() => textbox(page, 'Title (English)').inputValue()).toBe('From the second tab');
  await textbox(page, 'Title (German)').fill('Aus dem ersten Tab');
  await page.keyboard.press('Tab');
  await expect.poll(() => textbox(other, 'Title (German)').inputValue()).toBe('Aus dem ersten Tab');
  expect(await textbox(other, 'Title (English)').inputValue()).toBe('From the second tab');
  await other.close();

  const editorUrl = page.url();
  const preview = page.getByRole('button', { name: 'Preview' });
  await preview.click();
  await page.getByRole('button', { name: 'Enter the rack room' }).click();
  await page
    .getByRole('button', { name: /^Press the power button/ })
    .first()
    .click();
  await page.goto(editorUrl);
  await preview.click();
  await page.getByRole('button', { name: 'Continue', exact: true }).waitFor();
  await page.goto(editorUrl);
  await textbox(page, 'Users').fill('123');
  await preview.click({ delay: 100 });
  await page.getByRole('button', { name: 'Enter the rack room' }).click();
  expect((await exportRun(page)).log).toEqual([]);
  expect(pageProblems(page)).toEqual([]);
});

test('a level that is deleted in another tab during an edit stays deleted', async () => {
  const page = await openWithFakeClock(await workerBrowser(), inject('baseUrl'), '#/course/library');
  await createLevel('02-two-of-everything', page);
  const other = await page.context().newPage();
  await other.goto(`${inject('baseUrl')}#/course/library`);
  await other.getByRole('button', { name: 'Delete' }).click();
  const confirm = other.getByRole('dialog').getByRole('button', { name: 'Delete' });
  await confirm.focus();
  await textbox(page, 'Title (English)').fill('Still being edited');
  await page.keyboard.press('Tab');
  await other.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Create level' }).waitFor();
  // The editor checks the level half a second after the last edit.
  await page.clock.runFor(1000);
  await waitForPendingWrites(page);
  expect(await page.getByText('Still being edited').count()).toBe(0);
  expect(pageProblems(page)).toEqual([]);
});
