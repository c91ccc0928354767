import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { instantiateLevel } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems, SCREENSHOT_FOLDER, SMALL_LAPTOP } from '../support/browser.ts';
import { LEARNER_SETUPS, type LearnerSetup, openLearnerPage } from '../support/learner/learner-page.ts';
import { createKeyboardDriver } from '../support/play/keyboard-driver.ts';
import { checkMessages } from '../support/play/message-problems.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { clickMarker, createRepairDriver, dragBetween } from '../support/play/rack-pointer.ts';
import type { UiDriver } from '../support/play/ui-driver.ts';
import { button, completedObjective, selectSpeed, skipUntil } from '../support/play/ui-steps.ts';
import { exportRun } from '../support/screens/game-page.ts';

const MOUSE = { input: 'mouse', viewport: SMALL_LAPTOP } as const;

/** Opens a lab, paused, on the first seed that selects these variants. */
async function openLab(
  id: string,
  variants: readonly string[],
  setup: LearnerSetup = MOUSE,
): Promise<UiDriver> {
  const level = getBuiltInLevel(id);
  let seed = 1;
  while (!variants.every((variant) => instantiateLevel(level, seed).drawn?.includes(variant))) seed += 1;
  const page = await openLearnerPage(setup, `#/play/${id}?seed=${seed}`);
  await page.waitForFunction(() => performance.getEntriesByName('room-playable').length > 0);
  if (setup.input === 'keyboard') return createKeyboardDriver(page);
  const driver = createPointerDriver(page);
  if (setup.input === 'mouse') return driver;
  return { ...driver, ...createRepairDriver(page, 'tap'), press: (target) => target.tap() };
}

async function swap(driver: UiDriver, part: string, sizeGb?: number): Promise<void> {
  await driver.removePart(part);
  await checkMessages(driver.page);
  await driver.installPart(part, sizeGb === undefined ? {} : { sizeGb });
  await checkMessages(driver.page);
}

const moveCable = (page: Page, from: string, to: string) => dragBetween(page, ['port', from], ['port', to]);
const pressPower = (page: Page, device: string) => clickMarker(page, ['power', `dev:${device}`]);

async function saveScreenshot(page: Page, name: string): Promise<void> {
  if (SCREENSHOT_FOLDER !== '') await page.screenshot({ path: `${SCREENSHOT_FOLDER}/lab-${name}.png` });
}

async function expectGold(driver: UiDriver): Promise<void> {
  const { page } = driver;
  const debrief = page.getByRole('link', { name: 'View debrief' });
  await skipUntil(driver, debrief.or(button(page, 'Close incident…')));
  if (!(await debrief.isVisible()))
    for (const name of ['Close incident…', 'Close without a diagnosis'])
      await driver.press(button(page, name));
  await driver.press(debrief);
  await page.getByRole('heading', { name: 'Level complete' }).waitFor();
  await page.getByText('Gold').first().waitFor();
  expect(pageProblems(page)).toEqual([]);
}

async function openDriveLab(setup: LearnerSetup): Promise<UiDriver> {
  const driver = await openLab('61-replace-a-drive', [], setup);
  await driver.page.locator('.coach-bubble').waitFor();
  await checkMessages(driver.page);
  await driver.press(button(driver.page, 'Turn off coach'));
  return driver;
}

it.each([
  ['dragging', MOUSE],
  ['keyboard', LEARNER_SETUPS.keyboard],
] as const)('a drive is replaced by %s', async (_, setup) => {
  const driver = await openDriveLab(setup);
  await swap(driver, 'ARRAY1/bay5', 72);
  await expectGold(driver);
});

it.each([
  ['dragging with animations', { input: 'mouse', reducedMotion: false }],
  ['touch', LEARNER_SETUPS.touch],
] as const)('a drive is replaced by %s, and an occupied bay gives its reason', async (_, setup) => {
  const driver = await openDriveLab(setup);
  const { page } = driver;
  await driver.installPart('ARRAY1/bay5', { sizeGb: 72 });
  await page
    .getByText(/already|occupied/)
    .first()
    .waitFor();
  await page.keyboard.press('Escape');
  await swap(driver, 'ARRAY1/bay5', 72);
  expect((await exportRun(page)).log.map(({ command }) => command)).toEqual([
    { type: 'removePart', part: 'ARRAY1/bay5' },
    { type: 'installPart', part: 'ARRAY1/bay5', sizeGb: 72 },
  ]);
  await expectGold(driver);
});

it('a degraded array is repaired in spite of its tag', async () => {
  const driver = await openLab('62-degraded-array', ['miscounted', 'second-supply']);
  await swap(driver, 'ARRAY1/bay5', 72);
  await saveScreenshot(driver.page, '62');
  await swap(driver, 'ARRAY1/psu2');
  await expectGold(driver);
});

it('a dead storage path is traced to its cable', async () => {
  const driver = await openLab('63-dead-storage-path', ['cable', 'wrong-tag']);
  await moveCable(driver.page, 'FC-SW1/1', 'FC-SW1/3');
  await saveScreenshot(driver.page, '63');
  await driver.replaceCable('NODE1/hba1');
  await expectGold(driver);
});

it('a power failure is bridged by shedding load', async () => {
  const driver = await openLab('64-power-failure', ['test-servers', 'switch', 'array-supply']);
  const { page } = driver;
  await skipUntil(driver, page.getByText(/UPS-A.*(battery|input power)/));
  await moveCable(page, 'PDU-B/out6', 'UPS-A/out1');
  await saveScreenshot(page, '64');
  for (const server of ['TEST1', 'TEST2', 'TEST3']) await pressPower(page, server);
  await skipUntil(driver, completedObjective(driver, 'for the whole power failure'));
  await selectSpeed(driver, 'Pause');
  for (const index of [0, 1, 2]) await moveCable(page, `UPS-A/out${6 + index}`, `PDU-C/out${2 + 2 * index}`);
  await swap(driver, 'ARRAY1/psu2');
  await expectGold(driver);
});

it('a breaker is reset after its overload is removed', async () => {
  const driver = await openLab('65-tripped-breaker', ['chained-pdu', 'controller']);
  const { page } = driver;
  await moveCable(page, 'PDU-B/out6', 'FEED-C/out1');
  await saveScreenshot(page, '65');
  await driver.resetBreaker('PDU-B');
  await swap(driver, 'ARRAY1/controllerB');
  for (const node of ['NODE1', 'NODE2']) await pressPower(page, node);
  await driver.menu(button(page, 'Call'), ['Technician']);
  await page.getByLabel('Problem').selectOption('switch');
  await page.getByRole('dialog').getByRole('combobox').last().selectOption({ label: 'FEED-A' });
  await driver.press(button(page.getByRole('dialog'), 'Call'));
  await expectGold(driver);
});

it('a server and a card go from the cart into the rack, and a click selects the card', async () => {
  const { page } = await openLab('09-from-the-catalogue', [], { input: 'mouse' });
  await dragBetween(page, ['cart-item', 'device:server-2u-pci'], ['unit', 'A/9']);
  await page
    .getByText(/was installed in rack A/)
    .first()
    .waitFor();
  await dragBetween(page, ['cart-item', 'card:hba'], ['slot', 'NODE2/2']);
  await page.getByText('The card was installed in slot 2 of NODE2.').first().waitFor();
  await clickMarker(page, ['part', 'NODE2/hba1']);
  await page.getByRole('heading', { name: /HBA1/ }).waitFor();
  expect(pageProblems(page)).toEqual([]);
});
