import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import type { Command } from '#domain';
import { minutes, ms } from '#kernel';
import { createSession, getUsualPlace, instantiateLevel } from '#session';
import type { ConsolePath, GuidedField } from '../../src/app/play/coach/console-path-model.ts';
import { WORKSTATION_SCREEN } from '../../src/app/play/room/screens.ts';
import { createTemplateSession } from '../../src/app/sandbox/templates/template-level.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems, SMALL_LAPTOP } from '../support/browser.ts';
import { diagnosedSolutionOf } from '../support/cases.ts';
import { currentLabIds } from '../support/current-labs.ts';
import { openLearnerPage } from '../support/learner/learner-page.ts';
import { chooseFrom } from '../support/play/controls.ts';
import { followCoachToEnd } from '../support/play/follow-coach-to-end.ts';
import { createKeyboardDriver } from '../support/play/keyboard-driver.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import type { UiDriver } from '../support/play/ui-driver.ts';
import { button } from '../support/play/ui-steps.ts';
import { sample } from '../support/sample.ts';
import { findScreenProblems, SERVER_SCREEN, switchPageLanguage } from '../support/screens/screen-problems.ts';
import { listSubmittedCommands, mountServerScreen, submitCommand } from '../support/server-screen/mount.ts';

const labs = currentLabIds.filter((id) => getBuiltInLevel(id).tools.includes('failover-cluster-manager'));
const CONSOLE_PLACES = ['powershell', 'cluster-administrator', 'screen'];

const advanceTo = (page: Page, at: number) =>
  page.evaluate(async (time) => (await window.serverScreen).advanceTo(time), at);

const findPath = (page: Page, command: Command) =>
  page.evaluate(
    async (json) => (await window.serverScreen).findPath(JSON.parse(json)),
    JSON.stringify(command),
  );

const topDialog = (page: Page): Locator => page.locator('.c-dialog').last();
const defaultButton = (page: Page): Locator => topDialog(page).locator('.c-dialog-buttons [data-default]');

/** Sets a field if the dialog's current page has it, and returns whether it did. */
async function setField(driver: UiDriver, field: GuidedField): Promise<boolean> {
  const dialog = topDialog(driver.page);
  const named = (role: 'radio' | 'checkbox' | 'tab' | 'textbox' | 'button', name: string) =>
    dialog.getByRole(role, { name, exact: true });
  const ifShown = async (control: Locator, act: (control: Locator) => Promise<unknown>) => {
    if ((await control.count()) === 0) return false;
    await act(control);
    return true;
  };
  switch (field.kind) {
    case 'radio':
    case 'tab':
      return ifShown(named(field.kind, field.label), (control) => driver.press(control));
    case 'box':
      return ifShown(named('checkbox', field.label), async (box) => {
        if ((await box.isChecked()) !== field.isOn) await driver.press(box);
      });
    case 'text':
      return ifShown(
        dialog.getByRole('textbox', { name: new RegExp(`^${RegExp.escape(field.label)}:?$`) }),
        (input) => driver.fill(input, field.value),
      );
    case 'address':
      return ifShown(dialog.locator('.c-ip input').first(), async (input) => {
        await driver.fill(input, '');
        await driver.page.keyboard.type(field.value);
      });
    case 'add':
      return ifShown(dialog.getByLabel(field.label), async (input) => {
        await driver.fill(input, field.value);
        await driver.press(named('button', field.button));
      });
    case 'modify':
      return ifShown(named('button', field.button), (control) => driver.press(control));
    case 'take':
      await driver.openRow(dialog.getByRole('listbox').first(), field.value);
      return true;
    default:
      throw new Error(`The console has no field of the kind ${field.kind}`);
  }
}

/** Issues a command as the coach directs, until the engine has received it. */
async function followPath(driver: UiDriver, path: ConsolePath, onPage?: () => Promise<void>): Promise<void> {
  const { page } = driver;
  const { select: [item = '', ...rows] = [], menu: [bar = '', ...entries] = [], fields = [] } = path;
  const count = (await listSubmittedCommands(page)).length;
  // A wizard stays open on its last page.
  while (await topDialog(page).isVisible()) {
    await onPage?.();
    const isDone =
      (await defaultButton(page).getAttribute('aria-disabled')) !== 'true' &&
      (await defaultButton(page).isEnabled());
    await driver.press(
      isDone ? defaultButton(page) : topDialog(page).locator('.c-dialog-buttons button').last(),
    );
  }
  const tree = page.locator('.fcm .c-tree');
  if (path.parentFolder !== undefined) await driver.selectRow(tree, path.parentFolder);
  await driver.selectRow(tree, item);
  for (const [index, row] of rows.entries())
    await driver.selectRow(page.locator('.fcm-list').nth(index).getByRole('grid'), row);
  await onPage?.();
  await driver.menu(page.getByRole('menuitem', { name: bar, exact: true }), entries);
  const remaining = [...fields];
  await expect
    .poll(
      async () => {
        if ((await listSubmittedCommands(page)).length > count) return true;
        if (!(await topDialog(page).isVisible())) return false;
        while (remaining[0] !== undefined && (await setField(driver, remaining[0]))) remaining.shift();
        await onPage?.();
        await driver.press(
          path.question ? topDialog(page).locator('.c-dialog-buttons button').first() : defaultButton(page),
        );
        return false;
      },
      { timeout: 60_000, interval: 10 },
    )
    .toBe(true);
  expect(remaining).toEqual([]);
}

/** Plays the reference solution with the clock stopped. Only work at the rack and the diagnosis bypass the console. */
async function playInConsole(
  id: string,
  seed: number,
  setup: string,
  onPage?: (page: Page) => Promise<void>,
) {
  const level = getBuiltInLevel(id);
  const page = await mountServerScreen(createSession({ level, seed }), WORKSTATION_SCREEN);
  await advanceTo(page, 0);
  await switchPageLanguage(page, setup === 'German' ? 'de' : 'en');
  const driver = (setup === 'keyboard' ? createKeyboardDriver : createPointerDriver)(page);
  const { entries, endMs } = diagnosedSolutionOf(level, seed);
  for (const { at, command } of entries) {
    await advanceTo(page, at);
    const path = await findPath(page, command);
    if (path === null) {
      expect(CONSOLE_PLACES, JSON.stringify(command)).not.toContain(getUsualPlace(command));
      await submitCommand(page, command);
    } else await followPath(driver, path, onPage && (() => onPage(page)));
  }
  await advanceTo(page, endMs);
  expect(await page.evaluate(async () => (await window.serverScreen).getMedal())).toBe('gold');
  expect(pageProblems(page)).toEqual([]);
  await switchPageLanguage(page, 'en');
}

/** One seed for each different sequence of commands that a lab's variants need. */
function listSeeds(id: string): readonly number[] {
  const seen = new Set<string>();
  return Array.from({ length: 25 }, (_, index) => index + 1).filter((seed) => {
    const before = seen.size;
    for (const variant of instantiateLevel(getBuiltInLevel(id), seed).drawn ?? ['']) seen.add(variant);
    return seed === 1 || seen.size > before;
  });
}

const runs = labs.flatMap((id) =>
  listSeeds(id).flatMap((seed) =>
    (seed === 1 ? ['English', 'German', 'keyboard'] : ['English']).map((setup) => [id, seed, setup] as const),
  ),
);

it.each(sample(runs, 4))('%s with seed %i earns gold through the console (%s)', (id, seed, setup) =>
  playInConsole(id, seed, setup),
);

it.each(['68-validate-and-create', '69-two-nodes-and-a-witness'])(
  'every page on the way through %s fits and is accessible',
  async (id) => {
    const seen = new Set<string>();
    const problems: string[] = [];
    await playInConsole(id, 1, 'English', async (page) => {
      const titles = await page
        .locator('.c-wizard-title, .c-dialog .c-titlebar-text, h2.fcm-heading')
        .allInnerTexts();
      const name = `Failover Cluster Manager, ${titles.at(-1)?.split('\n')[0]}`;
      if (!seen.has(name)) problems.push(...(await findScreenProblems(page, name, SERVER_SCREEN)));
      seen.add(name);
    });
    expect(problems).toEqual([]);
  },
);

it('adds a node after the validation that the wizard offers, and shows the message of a cluster event', async () => {
  const session = createTemplateSession('file-server');
  for (const type of ['stopClusterNode', 'evictNode'] as const) {
    session.submit({ type, node: 'NODE2' });
    session.advanceTo(ms(session.frame().world.now + minutes(2)));
  }
  const page = await mountServerScreen(session, WORKSTATION_SCREEN);
  const next = () => defaultButton(page).click();
  await button(page, 'Add Node...').click();
  await next();
  await page.getByLabel('Enter name').fill('node2.corp.example');
  // These add the name, and lead through the warning and the first three pages of the validation.
  for (let count = 0; count < 6; count += 1) await next();
  await advanceTo(page, minutes(10));
  await button(page, 'Finish').click();
  await page.getByRole('dialog', { name: 'Add Node Wizard' }).waitFor();
  await next();
  await advanceTo(page, minutes(30));
  await page.getByText('The servers have joined the cluster.').waitFor();
  await button(page, 'Finish').click();
  await submitCommand(page, {
    type: 'setWitness',
    witness: { kind: 'cloud', account: 'corpwitness', accessKey: 'Key-One' },
  });
  await submitCommand(page, { type: 'holdPowerButton', device: 'NODE2' });
  await advanceTo(page, minutes(35));
  await page.getByText('Cluster Events', { exact: true }).click();
  await page.getByRole('gridcell', { name: '1135' }).first().click();
  expect(await page.getByRole('region', { name: 'Event Details' }).innerText()).toMatch(/NODE2.*removed/s);
  expect(await findScreenProblems(page, 'Failover Cluster Manager, events', SERVER_SCREEN)).toEqual([]);
});

it('loads only when it is opened, and the coach follows the tool that is open', async () => {
  const page = await openLearnerPage(
    { input: 'mouse', viewport: SMALL_LAPTOP },
    '#/play/70-patch-with-a-drain?seed=1',
  );
  const isLoaded = () =>
    page.evaluate(() =>
      performance.getEntriesByType('resource').some(({ name }) => /failover-cluster-manager/.test(name)),
    );
  await chooseFrom(page, 'help', 'Guide me');
  await button(page, 'NODE1 screen').press('Enter');
  await page.locator('.coach-what', { hasText: 'Suspend-ClusterNode' }).waitFor();
  expect(await isLoaded()).toBe(false);
  await button(page, 'PC-ADMIN screen').press('Enter');
  await page.locator('.coach-what', { hasText: 'Drain Roles' }).waitFor();
  expect(await isLoaded()).toBe(true);
  await followCoachToEnd(page);
  await page.locator('.verdict-disc[data-medal=gold]').waitFor();
  expect(pageProblems(page)).toEqual([]);
});
