import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { LEARNER_SETUPS, type LearnerSetup, openLearnerPage } from '../support/learner/learner-page.ts';
import { clickMarker, createRepairDriver, dragBetween } from '../support/play/rack-pointer.ts';
import { exportRun } from '../support/screens/game-page.ts';

async function openLevel(setup: LearnerSetup, level: string): Promise<Page> {
  const page = await openLearnerPage(setup, `#/play/${level}?seed=1`);
  await page.waitForFunction(() => performance.getEntriesByName('room-playable').length > 0);
  return page;
}

const readCommands = async (page: Page) => (await exportRun(page)).log.map(({ command }) => command);
const notice = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();

it.each([
  ['drag', { input: 'mouse', reducedMotion: false }],
  ['tap', LEARNER_SETUPS.touch],
] as const)(
  'a drive is replaced in the rack, and an occupied bay gives its reason (%s)',
  async (input, setup) => {
    const page = await openLevel(setup, '61-replace-a-drive');
    await page.getByRole('button', { name: 'Turn off coach' }).click();
    const driver = createRepairDriver(page, input);
    await driver.installPart('ARRAY1/bay5', { sizeGb: 72 });
    await notice(page, /already|occupied/);
    await page.keyboard.press('Escape');
    await driver.removePart('ARRAY1/bay5');
    await driver.installPart('ARRAY1/bay5', { sizeGb: 72 });
    expect(await readCommands(page)).toEqual([
      { type: 'removePart', part: 'ARRAY1/bay5' },
      { type: 'installPart', part: 'ARRAY1/bay5', sizeGb: 72 },
    ]);
    expect(pageProblems(page)).toEqual([]);
  },
);

it('a server and a card go from the cart into the rack, and a click selects the card', async () => {
  const page = await openLevel({ input: 'mouse' }, '09-from-the-catalogue');
  await dragBetween(page, ['cart-item', 'device:server-2u-pci'], ['unit', 'A/9']);
  await notice(page, /was installed in rack A/);
  await dragBetween(page, ['cart-item', 'card:hba'], ['slot', 'NODE2/2']);
  await notice(page, 'The card was installed in slot 2 of NODE2.');
  await clickMarker(page, ['part', 'NODE2/hba1']);
  await page.getByRole('heading', { name: /HBA1/ }).waitFor();
  expect(pageProblems(page)).toEqual([]);
});
