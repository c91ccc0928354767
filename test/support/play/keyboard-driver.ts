import type { Locator, Page } from 'playwright-core';
import { waitForRacksOrList } from './controls.ts';
import { addressOctet, type RepairDriver, rowWithText, type UiDriver } from './ui-driver.ts';

/** An element that needs more Tab presses than this is considered unreachable. */
const MAX_TAB_PRESSES = 150;
/** The maximum number of rows to search in a list, tree or grid. */
const MAX_ROWS = 120;

/** Creates a driver that navigates with Tab and the arrow keys and never sets focus programmatically. */
export function createKeyboardDriver(page: Page): UiDriver {
  return new KeyboardDriver(page);
}

class KeyboardDriver implements UiDriver, RepairDriver {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  async press(target: Locator): Promise<void> {
    const role = await roleOf(target);
    if (role === 'radio') return this.#chooseRadio(target);
    if (role === 'tab') {
      await this.#tabTo(target.locator('xpath=ancestor::*[@role="tablist"]'));
      return this.#arrowTo(target, 'ArrowRight');
    }
    await this.#tabTo(target);
    await this.#key(role === 'checkbox' ? 'Space' : 'Enter');
  }

  async fill(field: Locator, text: string): Promise<void> {
    await this.#tabTo(field);
    await this.#key('Control+A');
    await this.#key('Delete');
    await this.page.keyboard.type(text);
  }

  async fillAddress(form: Locator, label: string, address: string): Promise<void> {
    await this.#tabTo(addressOctet(form, label, 1));
    await this.page.keyboard.type(address);
  }

  async choose(dropDown: Locator, option: string): Promise<void> {
    await this.#tabTo(dropDown);
    await this.#key('Enter');
    const entry = this.page.getByRole('option', { name: option, exact: true });
    await entry.waitFor();
    await this.#key('Home');
    await this.#arrowTo(entry, 'ArrowDown');
    await this.#key('Enter');
  }

  async moveOptions(form: Locator, from: string, options: readonly string[]): Promise<void> {
    for (const option of options) {
      await this.selectRow(form.getByRole('listbox', { name: from }), option);
      await this.#key('Enter');
    }
  }

  async selectRow(list: Locator, name: string): Promise<void> {
    await this.#tabTo(list);
    await rowWithText(list, name).waitFor();
    await this.#key('Home');
    await this.#arrowTo(rowWithText(list, name), 'ArrowDown');
  }

  async openRow(list: Locator, name: string): Promise<void> {
    await this.selectRow(list, name);
    await this.#key('Enter');
  }

  async command(_window: Locator, list: Locator, name: string, path: readonly string[]): Promise<void> {
    await this.selectRow(list, name);
    await this.#key('Shift+F10');
    await this.#pickFrom(path);
  }

  async menu(button: Locator, path: readonly string[]): Promise<void> {
    await this.#tabTo(button);
    await this.#key('Enter');
    await this.#pickFrom(path);
  }

  async connect(from: string, to: string): Promise<void> {
    await this.#wiringCell(`Connect ${portName(from)}`);
    await this.#key('Enter');
    const dialog = this.page.getByRole('dialog', { name: `Connect ${portName(from)}` });
    const targets = dialog.getByRole('listbox', { name: 'Connect to' });
    await this.#tabTo(targets);
    await this.#key('Home');
    const option = targets.getByRole('option', { name: portName(to), exact: true });
    const index = await option.evaluate((element: HTMLOptionElement) => element.index);
    for (let step = 0; step < index; step += 1) await this.#key('ArrowDown');
    await this.#key('Enter');
    await dialog.waitFor({ state: 'hidden' });
  }

  async pressPower(device: string): Promise<void> {
    await this.#wiringCell(`Press the power button on ${device}`);
    await this.#key('Enter');
  }

  async removePart(part: string): Promise<void> {
    await this.#pressPartButton(part, /^Remove /);
  }

  async installPart(part: string, spare: Parameters<RepairDriver['installPart']>[1] = {}): Promise<void> {
    await this.#pressPartButton(part, /^Install /);
    await this.#chooseSpare(
      spare.removed === undefined ? `new:${spare.sizeGb ?? ''}` : `removed:${spare.removed}`,
    );
  }

  async replaceCable(port: string): Promise<void> {
    await this.#pressPartButton(`${port}/cable`, /^Replace /);
    await this.#chooseSpare('new:');
  }

  async resetBreaker(device: string): Promise<void> {
    await this.#wiringCell(`Reset breaker of ${device}`);
    await this.#key('Enter');
  }

  async openScreen(node: string): Promise<void> {
    await this.#tabTo(this.page.getByRole('button', { name: `${node} screen`, exact: true }));
    await this.#key('Enter');
  }

  #key(name: string): Promise<void> {
    return this.page.keyboard.press(name);
  }

  /** Presses Tab, or Shift+Tab if `target` precedes the focus, until focus is on or inside `target`. */
  async #tabTo(target: Locator): Promise<void> {
    const key = (await target.first().evaluate(precedesFocus)) ? 'Shift+Tab' : 'Tab';
    await this.#pressUntilFocused(target, key, MAX_TAB_PRESSES);
  }

  /** Presses an arrow key until focus is on `target`. */
  #arrowTo(target: Locator, arrow: string): Promise<void> {
    return this.#pressUntilFocused(target, arrow, MAX_ROWS);
  }

  async #pressUntilFocused(target: Locator, key: string, maxPresses: number): Promise<void> {
    // A role query is slow, so it is repeated only if the element is replaced.
    let element = await target.first().elementHandle();
    for (let presses = 0; presses <= maxPresses; presses += 1) {
      const hasFocus = await element?.evaluate(containsFocus);
      if (hasFocus === true) return;
      if (hasFocus === false) await this.#key(key);
      else element = await target.first().elementHandle();
    }
    throw new Error(`Could not reach ${target} after ${maxPresses} ${key} presses`);
  }

  async #pickFrom(path: readonly string[]): Promise<void> {
    for (const [index, item] of path.entries()) {
      const entry = this.page.getByRole('menuitem', { name: item, exact: true }).last();
      await this.#arrowTo(entry, 'ArrowDown');
      await this.#key(index < path.length - 1 ? 'ArrowRight' : 'Enter');
    }
  }

  /** Expands the device's parts if necessary, and presses a button in the part's row. */
  async #pressPartButton(part: string, name: RegExp): Promise<void> {
    const row = `[data-part="${part}"]`;
    if ((await (await this.#openWiringList()).locator(row).count()) === 0) {
      await this.#wiringCell(`Parts of ${part.split('/')[0]}`);
      await this.#key('Enter');
    }
    await this.#wiringCell(name, this.page.locator(row));
    await this.#key('Enter');
  }

  /** Selects the first option whose value starts with `prefix`, and submits the dialog. */
  async #chooseSpare(prefix: string): Promise<void> {
    const spares = this.page.getByRole('dialog').getByRole('group', { name: 'Spares cart' });
    await this.#tabTo(spares);
    await this.#arrowTo(spares.locator(`[value^="${prefix}"]`), 'ArrowDown');
    await this.#key('Enter');
    await spares.waitFor({ state: 'hidden' });
  }

  async #openWiringList(): Promise<Locator> {
    const grid = this.page.getByRole('grid', { name: 'Devices and ports' });
    await waitForRacksOrList(this.page);
    if (!(await grid.isVisible())) {
      await this.#tabTo(this.page.getByRole('button', { name: 'Open wiring list' }));
      await this.#key('Enter');
    }
    await grid.waitFor();
    return grid;
  }

  /** Moves the focus to the button with this name, in `row` if several buttons match. */
  async #wiringCell(name: string | RegExp, inRow?: Locator): Promise<void> {
    const grid = await this.#openWiringList();
    const cell = (inRow ?? this.page).getByRole('button', { name, exact: true });
    await this.#tabTo(grid);
    await this.#key('End');
    const row = inRow ?? grid.getByRole('row').filter({ has: cell });
    await this.#arrowTo(row, (await row.first().evaluate(precedesFocus)) ? 'ArrowUp' : 'ArrowDown');
    await this.#key('Home');
    await this.#arrowTo(cell, 'ArrowRight');
  }

  async #chooseRadio(target: Locator): Promise<void> {
    await this.#tabTo(target.locator('xpath=ancestor::*[@role="radiogroup"][1]'));
    for (let steps = 0; steps < 10 && !(await target.evaluate(containsFocus)); steps += 1)
      await this.#key('ArrowDown');
    if (!(await target.isChecked())) await this.#key('Space');
  }
}

/** Converts a port ID such as `NODE1/nic1` to its wiring list label. */
function portName(port: string): string {
  const [device, socket = ''] = port.split('/');
  return `${device} · ${socket.toUpperCase()}`;
}

/** Returns null if the element has been removed. */
const containsFocus = (element: Element): boolean | null =>
  element.isConnected ? element.contains(document.activeElement) : null;

const precedesFocus = (element: Element): boolean =>
  ((document.activeElement?.compareDocumentPosition(element) ?? 0) & Node.DOCUMENT_POSITION_PRECEDING) !== 0;

async function roleOf(target: Locator): Promise<string> {
  return target.first().evaluate((element) => {
    if (element instanceof HTMLInputElement) return element.type;
    return element.getAttribute('role') ?? element.tagName.toLowerCase();
  });
}
