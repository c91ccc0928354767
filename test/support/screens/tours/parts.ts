import { expect } from 'vitest';
import { menuButton, openWiringList, setSpeed } from '../../play/controls.ts';
import { pageTour, type ScreenTour } from './tour.ts';

/**
 * Uses the keyboard to install a server from the parts shelf, add a SCSI controller and change its SCSI ID.
 */
export const partsShelfTour: ScreenTour = pageTour(
  'Parts shelf',
  async (page, check) => {
    const press = async (name: string | RegExp, exact = false) => {
      await page.getByRole('button', { name, exact }).focus();
      await page.keyboard.press('Enter');
    };
    await setSpeed(page, 'Pause');
    await menuButton(page, 'view').waitFor();
    await press('Parts shelf');
    await press('Install: Server with three slots');
    await check('parts shelf');
    await page.keyboard.press('Tab');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await page.getByText('NODE2 was installed in rack A').first().waitFor();
    // The shelf stays open and focus returns to the same button.
    await page.locator('button[aria-label="Install: Server with three slots"]:focus').waitFor();
    await press('Install: SCSI controller');
    await page.getByRole('combobox', { name: 'Slot' }).selectOption('NODE2, slot 2');
    await press('Install card', true);
    await page.getByText('slot 2 of NODE2').first().waitFor();
    await press('Close', true);
    await openWiringList(page);
    await press('Settings for NODE2');
    await page.getByRole('combobox', { name: 'SCSI ID' }).selectOption('6');
    await page.getByText('Change applied.').waitFor();
    await check('server settings');
    expect(await page.getByRole('combobox', { name: 'SCSI ID' }).inputValue()).toBe('6');
  },
  '#/play/09-from-the-catalogue?seed=7',
);

/** Configures switch zoning and LUN masking, and checks that the changes take effect. */
export const zoningAndMaskingTour: ScreenTour = pageTour(
  'Zoning and LUN masking',
  async (page, check) => {
    await setSpeed(page, 'Pause');
    await openWiringList(page);
    await page.getByRole('button', { name: 'Settings for FC-SW1' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: 'New zone' }).click();
    for (const port of ['1: NODE1 · HBA1', '8: ARRAY1 · A0']) await dialog.getByLabel(port).check();
    await dialog.getByRole('button', { name: 'Activate' }).click();
    await dialog.getByText('Change applied.').waitFor();
    await page.getByText('storage path').first().waitFor();
    await check('switch zoning');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Settings for ARRAY1' }).click();
    const disk = dialog.getByRole('group', { name: 'Disk 4' });
    await disk.getByLabel('Present to all servers').uncheck();
    await disk.getByLabel('NODE4: disk visible').uncheck();
    await disk.getByText('NODE4: hidden by LUN masking').waitFor();
    await check('lun masking');
  },
  '#/play/07-three-and-one?seed=7',
);
