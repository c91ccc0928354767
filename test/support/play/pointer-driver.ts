import type { Page } from 'playwright-core';
import { addressOctet, rowWithText, type UiDriver } from './ui-driver.ts';

/** Creates a driver that uses the mouse to drag cables on the canvas and click through menus and wizards. */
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
    async connect(from, to) {
      const [a, b] = [
        await getMarkerPosition(page, portSelector(from)),
        await getMarkerPosition(page, portSelector(to)),
      ];
      await page.mouse.move(a.x, a.y);
      await page.mouse.down();
      await page.mouse.move((a.x + b.x) / 2, (a.y + b.y) / 2 + 30, { steps: 4 });
      await page.mouse.move(b.x, b.y, { steps: 4 });
      await page.mouse.up();
    },
    async pressPower(device) {
      // Power buttons are on the front and ports are on the rear.
      await page.getByRole('button', { name: 'Front view' }).click();
      const { x, y } = await getMarkerPosition(page, `[data-power="dev:${device}"]`);
      await page.mouse.click(x, y);
      await page.getByRole('button', { name: 'Rear view' }).click();
    },
    async openScreen(node) {
      await page.getByRole('button', { name: `${node} screen`, exact: true }).click();
    },
  };
  return driver;
}

const portSelector = (port: string) => `.port-name[data-port="${port}"]`;

/** Returns the position, in CSS pixels, of the DOM marker that overlays a port or button on the canvas. */
async function getMarkerPosition(page: Page, selector: string): Promise<{ x: number; y: number }> {
  const names = page.getByRole('button', { name: 'Port names', pressed: false });
  if (await names.isVisible()) await names.click();
  // A marker is not positioned until the rack room has rendered.
  await page.locator(`${selector}[style*=translate]:not([hidden])`).waitFor({ state: 'attached' });
  return page.locator(selector).evaluate((element) => {
    const { x, y } = element.getBoundingClientRect();
    return { x, y };
  });
}
