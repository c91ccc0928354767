import { expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { setSpeed, skipButton } from '../support/play/controls.ts';
import { createKeyboardDriver } from '../support/play/keyboard-driver.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

it('replaces a drive and a cable with only the keyboard', async () => {
  const page = await sharedGamePage('#/play/61-replace-a-drive?seed=1');
  const driver = createKeyboardDriver(page);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const slot = (name: string) => page.locator(`[data-part="${name}"]`);
  const problems: string[] = [];
  const check = async (screen: string, part?: string) =>
    problems.push(...(await findScreenProblems(page, screen, part)));
  await driver.press(button('Turn off coach'));

  await driver.press(button('Silence alarm'));
  await page.getByRole('button', { name: 'Silence alarm', pressed: true }).waitFor();

  // Undo takes back the removal of the wrong drive.
  await driver.removePart('ARRAY1/bay4');
  await slot('ARRAY1/bay4').getByText('Empty').waitFor();
  await page.keyboard.press('Control+z');
  await slot('ARRAY1/bay4').getByText('LED: green').waitFor();

  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  const inspector = page.getByRole('region', { name: 'Inspector' });
  await inspector.getByText('Degraded, 3 of 4 drives').waitFor();
  await inspector.getByRole('img', { name: 'Drive statechart. Current state: Failed.' }).waitFor();
  await page.locator('.answer').waitFor({ state: 'hidden' });
  await check('parts in the wiring list');

  await driver.removePart('ARRAY1/bay5');
  await page.keyboard.press('Enter');
  await page.getByText('The installation takes 30 s.').waitFor();
  await check('install part', 'dialog');
  await page.keyboard.press('Escape');

  await driver.press(button('Spares cart'));
  await page.getByRole('list', { name: 'Removed parts' }).getByText('previously drive 5 of ARRAY1').waitFor();
  await check('spares cart', 'dialog');
  await driver.press(page.getByRole('dialog').getByRole('button', { name: 'Order part' }));
  await page.getByRole('combobox', { name: 'Size' }).waitFor();
  await check('order part', 'dialog');
  await page.keyboard.press('End');
  await driver.press(button('Order'));

  const skipUntil = async (text: string) => {
    const found = page.getByText(text).first();
    while (!(await found.isVisible())) await driver.press(skipButton(page));
  };
  await skipUntil('Part delivered');
  // The installation would otherwise finish by itself.
  await setSpeed(page, 'Pause');
  await driver.replaceCable('NODE2/hba1');
  await slot('NODE2/hba1/cable').getByText('is being installed').waitFor();

  await driver.installPart('ARRAY1/bay5', { sizeGb: 72 });
  await slot('ARRAY1/bay5').getByText('LED: flashing green').waitFor();
  await skipUntil('Level complete');
  expect([...problems, ...pageProblems(page)]).toEqual([]);
});
