import type { Page } from 'playwright-core';
import { clickMarker, createRepairDriver, dragBetween } from './rack-pointer.ts';
import { addressOctet, rowWithText, type UiDriver } from './ui-driver.ts';

/** Creates a driver that uses the mouse to drag cables and parts on the canvas and click through menus and wizards. */
export function createPointerDriver(page: Page): UiDriver {
  const pickFrom = async (path: readonly string[]) => {
    for (const [index, item] of path.entries()) {
      const entry = page.getByRole('menuitem', { name: item, exact: true }).last();
      if (index < path.length - 1) await entry.hover();
      await entry.click();
    }
  };
  const driver: UiDriver = {
    page,
    ...createRepairDriver(page),
    async press(target) {
      // Radio buttons and check boxes are drawn by their labels, so the label receives the click.
      const label = target.locator('xpath=ancestor::label[1]');
      await ((await label.count()) > 0 ? label : target).click();
    },
    async fill(field, text) {
      await field.click();
      await field.press('Control+A');
      if (text === '') await page.keyboard.press('Delete');
      else await page.keyboard.insertText(text);
    },
    async fillAddress(form, label, address) {
      await addressOctet(form, label, 1).click();
      await page.keyboard.type(address);
    },
    async choose(dropDown, option) {
      await dropDown.click();
      await page.getByRole('option', { name: option, exact: true }).click();
    },
    async moveOptions(form, from, options) {
      const list = form.getByRole('listbox', { name: from });
      for (const [index, option] of options.entries()) {
        await rowWithText(list, option).click(index === 0 ? {} : { modifiers: ['Control'] });
      }
      await form.getByRole('button', { name: 'Add ->' }).click();
    },
    selectRow: (list, name) => rowWithText(list, name).click(),
    openRow: (list, name) => rowWithText(list, name).dblclick(),
    async command(_window, list, name, path) {
      await rowWithText(list, name).click({ button: 'right' });
      await pickFrom(path);
    },
    async menu(button, path) {
      await button.click();
      await pickFrom(path);
    },
    connect: (from, to) => dragBetween(page, ['port', from], ['port', to]),
    async pressPower(device) {
      await clickMarker(page, ['power', `dev:${device}`]);
      await page.getByRole('button', { name: 'Rear view' }).click();
    },
    async openScreen(node) {
      await page.getByRole('button', { name: `${node} screen`, exact: true }).click();
    },
  };
  return driver;
}
