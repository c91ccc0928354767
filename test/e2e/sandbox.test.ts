import type { Page } from 'playwright-core';
import { beforeEach, describe, expect, inject, it } from 'vitest';
import { openSave } from '#session';
import { createTemplateSession } from '../../src/app/sandbox/templates/template-level.ts';
import germanValues from '../../src/i18n/locales/de/values.json' with { type: 'json' };
import englishValues from '../../src/i18n/locales/en/values.json' with { type: 'json' };
import { pageProblems, VIEWPORTS } from '../support/browser.ts';
import { tabAndPress } from '../support/class/pages.ts';
import { isInView } from '../support/layout.ts';
import { openWiringList, setSpeed } from '../support/play/controls.ts';
import {
  blockRackScene,
  exportRun,
  importRun,
  importText,
  reloadAtRoute,
  seedBrowserStore,
} from '../support/screens/game-page.ts';
import { findScreenProblems, switchPageLanguage } from '../support/screens/screen-problems.ts';
import { sharedDesktopPage, sharedGamePage } from '../support/screens/shared-page.ts';

const DESIGN = '#/sandbox/active-passive';
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const repairButton = (page: Page) => button(page, 'Repair: Power loss: NODE1');
const waitForNoFaults = (page: Page) =>
  page.getByText(/^No faults are active|^No fault is left to repair/).waitFor();

async function injectPowerLoss(page: Page): Promise<void> {
  const fault = page.getByLabel('Fault', { exact: true });
  expect(await fault.inputValue()).toBe('');
  await page.getByLabel('Target', { exact: true }).selectOption({ label: 'NODE1' });
  await expect.poll(() => fault.inputValue()).toBe('Power loss');
  await button(page, 'Inject fault').dblclick();
  await repairButton(page).waitFor();
}

/** Returns to the list of designs, which offers Continue only after the run has been stored. */
async function leaveDesign(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Change template' }).click();
  await page.getByRole('link', { name: 'Continue: Active/passive' }).waitFor();
}

describe('the sandbox', () => {
  let page: Page;
  beforeEach(async () => {
    page = await sharedGamePage('#/sandbox');
    await page.getByRole('link', { name: 'Start: Active/passive' }).click();
    await injectPowerLoss(page);
  });

  it('repairs, undoes and rewinds faults', async () => {
    expect(await button(page, /^Repair:/).count()).toBe(1);
    await repairButton(page).click();
    await waitForNoFaults(page);
    await page.keyboard.press('Control+z');
    await repairButton(page).waitFor();
    await setSpeed(page, '1×');
    await page
      .getByRole('banner')
      .getByText(/09:00:0[2-9]/)
      .first()
      .waitFor();
    await button(page, 'Choose a time…').click();
    await page.setViewportSize(VIEWPORTS.phone);
    await page.getByRole('slider', { name: 'Time' }).fill('1');
    await page.setViewportSize(VIEWPORTS.laptop);
    await button(page, 'Rewind to Monday 09:00:01').click();
    expect(await exportRun(page)).toMatchObject({ at: 1000, log: [{ actor: 'instructor' }] });
    await button(page, 'Choose a time…').click();
    await button(page, /^Undo from here: 09:00:00 Inject a fault/).click();
    await waitForNoFaults(page);
    expect(pageProblems(page)).toEqual([]);
  });

  it('shows a failed cache battery in the cluster view until it is repaired', async () => {
    const target = page.getByLabel('Target', { exact: true });
    const label =
      (await target
        .getByRole('option', { name: /array|SAN$/i })
        .first()
        .textContent()) ?? '';
    await target.selectOption({ label });
    const fault = page.getByLabel('Fault', { exact: true });
    await fault.selectOption(await fault.getByRole('option', { name: /battery/i }).textContent());
    await button(page, 'Inject fault').click();
    const warning = page.getByLabel(/Write cache off/).first();
    await warning.waitFor({ state: 'attached' });
    await button(page, /^Repair: .*battery/i).click();
    await warning.waitFor({ state: 'detached' });
  });

  it('fails only the chosen drive on a double-click, and repairs it', async () => {
    await page.getByLabel('Target', { exact: true }).selectOption({ label: 'ARRAY1' });
    await page.getByLabel('Fault', { exact: true }).selectOption('Part failure');
    await page.getByLabel('Part', { exact: true }).selectOption({ label: 'Drive 3 of ARRAY1' });
    expect(await findScreenProblems(page, 'sandbox part fault', '.sandbox-form')).toEqual([]);
    await button(page, 'Inject fault').dblclick();
    await button(page, 'Repair: Part failure: Drive 3 of ARRAY1').click();
    await expect.poll(() => button(page, /^Repair: Part failure/).count()).toBe(0);
  });

  it('keeps the fault controls in view beside the inspector', async () => {
    await page.getByLabel('Target', { exact: true }).selectOption({ label: 'NODE2' });
    await button(page, 'Enlarge statechart').waitFor();
    expect(await isInView(button(page, 'Inject fault'))).toBe(true);
    await page.setViewportSize(VIEWPORTS.small);
    await page.getByRole('button', { name: 'Cluster view', pressed: false }).click();
    await button(page, /^Group EVS1/).press('Enter');
    await page.getByRole('heading', { name: 'EVS1', exact: true }).waitFor();
    await expect.poll(() => isInView(page.locator('.inspector-summary'))).toBe(true);
    expect(await isInView(button(page, 'Inject fault'))).toBe(true);
  });

  it('has a Faults tab on a phone, and keeps its selection and title in a German Moodle frame', async () => {
    await page.getByLabel('Target', { exact: true }).selectOption({ label: 'NODE2' });
    await page
      .getByLabel('Fault', { exact: true })
      .selectOption(englishValues.faultKind.hang, { timeout: 10_000 });
    await page.setViewportSize(VIEWPORTS.phone);
    await button(page, /^Faults$/).click();
    await repairButton(page).waitFor();
    await page.setViewportSize({ width: 768, height: 666 });
    await switchPageLanguage(page, 'de');
    expect((await page.locator('.goal-title').boundingBox())?.height).toBeLessThan(25);
    const fault = page.getByLabel('Störung', { exact: true });
    await expect.poll(() => fault.inputValue()).toBe(germanValues.faultKind.hang);
  });

  it('keeps the notice of a repair clear of the remaining steps on a phone', async () => {
    const target = page.getByLabel('Target', { exact: true });
    await target.selectOption({ label: await target.getByText(/^S: /).innerText() });
    const fault = page.getByLabel('Fault', { exact: true });
    await fault.selectOption({
      label: await fault.getByText(englishValues.faultKind.raidFailure).innerText(),
    });
    await button(page, 'Inject fault').click();
    await page.setViewportSize(VIEWPORTS.phone);
    await button(page, /^Faults$/).click();
    await button(page, /^Repair: RAID/).click();
    const boxes = [page.locator('.answer[data-shown=true]'), page.locator('.sandbox-list').last()];
    const measureGap = async () => {
      const [notice, list] = await Promise.all(boxes.map((one) => one.boundingBox()));
      return notice && list && Math.max(notice.y - list.y - list.height, list.y - notice.y - notice.height);
    };
    await expect.poll(measureGap).toBeGreaterThanOrEqual(0);
  });

  it('keeps the run after a reload, apart from the course', async () => {
    await leaveDesign(page);
    await reloadAtRoute(page, inject('baseUrl'), DESIGN);
    await repairButton(page).waitFor();
    await button(page, '☰ Menu').click();
    await page.getByRole('menuitem', { name: 'Restart' }).click();
    await page
      .getByRole('dialog', { name: 'Restart the sandbox?' })
      .getByRole('button', { name: 'Restart' })
      .click();
    await waitForNoFaults(page);
    await page.getByRole('link', { name: 'Change template' }).click();
    await button(page, 'Restore previous run: Active/passive').click();
    await repairButton(page).waitFor();
    for (const hash of ['#/', '#/course']) {
      await reloadAtRoute(page, inject('baseUrl'), hash);
      await page.getByRole('heading', { level: 1 }).waitFor();
      await page.waitForLoadState('networkidle');
      for (const link of await page.getByRole('link', { name: 'Continue' }).all())
        expect(await link.getAttribute('href')).toBe('#/brief/00-first-five-minutes');
    }
    await reloadAtRoute(page, inject('baseUrl'), '#/sandbox');
    await button(page, 'Restart: Active/passive').click();
    await waitForNoFaults(page);
  });

  it('exports a regular save that can take the place of the current run after an import', async () => {
    const save = await exportRun(page);
    expect(openSave(save, () => null).ok).toBe(true);
    await repairButton(page).click();
    await leaveDesign(page);
    await importText(page, JSON.stringify(save));
    await button(page, 'Open imported run').click();
    await repairButton(page).waitFor();
    expect(page.url()).toContain(DESIGN);
  });

  it('hands the run over to a second tab', async () => {
    const second = await page.context().newPage();
    await blockRackScene(second);
    await second.goto(inject('baseUrl') + DESIGN);
    await button(second, 'Continue here').click();
    await repairButton(second).waitFor();
    await page.getByRole('heading', { name: 'This run is open in another tab' }).waitFor();
  });

  it('offers to archive a damaged run', async () => {
    await leaveDesign(page);
    await seedBrowserStore(page, 'run:sandbox.nlb', '{"cut off');
    await reloadAtRoute(page, inject('baseUrl'), '#/sandbox/nlb');
    await button(page, 'Archive and restart').click();
    await waitForNoFaults(page);
  });
});

it('explains that the empty racks have no server screens yet', async () => {
  const page = await sharedGamePage('#/sandbox/empty-racks');
  await page.setViewportSize(VIEWPORTS.phone);
  await button(page, /^Screens$/).click();
  await page.getByText('No servers are installed.').waitFor();
  expect(await findScreenProblems(page, 'no servers', '.kvm-panel')).toEqual([]);
  await button(page, 'Open parts shelf').press('Enter');
  await page.getByRole('dialog', { name: 'Parts shelf' }).waitFor();
});

it('mirrors a storage array by keyboard', async () => {
  const session = createTemplateSession('empty-racks');
  for (const [index, name] of ['ARRAY1', 'ARRAY2'].entries()) {
    session.submit({
      type: 'placeDevice',
      model: 'storage-array-mirror',
      name,
      rack: 'B',
      unit: 5 + 3 * index,
    });
    session.submit({
      type: 'connectCable',
      cableKind: 'power',
      from: `PDU-B/out${index + 1}`,
      to: `${name}/psu1`,
    });
    session.submit({ type: 'pressPowerButton', device: name });
  }
  session.submit({ type: 'connectCable', cableKind: 'fc', from: 'ARRAY1/a1', to: 'ARRAY2/a1' });
  const page = await sharedDesktopPage('#/sandbox');
  await importRun(page, session);
  await openWiringList(page);
  await button(page, 'Settings for ARRAY1').press('Enter');
  await tabAndPress(button(page, 'Start mirroring'));
  await page.getByText('Mirrored from ARRAY1 to ARRAY2.').waitFor();
  expect(await findScreenProblems(page, 'mirroring', 'dialog[open]')).toEqual([]);
});
