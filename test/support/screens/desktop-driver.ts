import type { Locator, Page } from 'playwright-core';
import { setSpeed } from '../play/controls.ts';

/** Operates a server screen by its English labels. If several controls match, it uses the topmost. */
export class DesktopDriver {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  /** Opens a server screen over the rack room. */
  async openScreen(node: string): Promise<void> {
    await this.page.getByRole('button', { name: `${node} screen`, exact: true }).click();
    await this.page.locator('.kvm').waitFor();
  }

  /** Starts a program by its Start menu path. */
  async start(...path: readonly string[]): Promise<void> {
    await this.press('Start');
    await this.pick(...path);
  }

  /** Clicks each menu item in `path`. */
  async pick(...path: readonly string[]): Promise<void> {
    for (const name of path) await this.page.getByRole('menuitem', { name, exact: true }).last().click();
  }

  /** Clicks the topmost button with this name. */
  async press(name: string): Promise<void> {
    await this.page.getByRole('button', { name, exact: true }).last().click();
  }

  /** Clicks Next and waits for the next wizard page's heading. */
  async next(heading: string | RegExp): Promise<void> {
    await this.press('Next >');
    await this.page.getByRole('heading', { name: heading }).waitFor();
  }

  /** Fills the topmost field with this label. */
  async fill(label: string, text: string): Promise<void> {
    const field = this.page.getByLabel(label, { exact: true }).and(this.page.locator('input, textarea'));
    // A property sheet keeps its inactive tab pages in the DOM.
    await field.filter({ visible: true }).last().fill(text);
  }

  /** Types an IP address into a four-octet field. */
  async fillAddress(label: string, address: string): Promise<void> {
    const field = this.page.getByRole('group', { name: label, exact: true }).last();
    await field.getByRole('textbox').first().click();
    await this.page.keyboard.type(address);
  }

  /** Selects an option from a drop-down list. */
  async choose(label: string, option: string): Promise<void> {
    await this.page.getByRole('button', { name: label }).last().click();
    await this.page
      .getByRole('option', { name: option, exact: true })
      .and(this.page.locator(':not(option)'))
      .click();
  }

  /** Locates a list row by name. */
  row(name: string): Locator {
    return this.page.getByRole('row', { name }).last();
  }

  /** Opens a row's context menu. */
  async openContextMenu(row: Locator): Promise<void> {
    await row.click({ button: 'right' });
    await this.page.getByRole('menu').waitFor();
  }

  /** Selects a property sheet tab. */
  async tab(name: string): Promise<void> {
    await this.page.getByRole('tab', { name, exact: true }).last().click();
  }

  /** Runs at 60× until all pending work is done, then pauses. */
  async fastForward(): Promise<void> {
    await setSpeed(this.page, '60×');
    await this.page.locator('.side-jobs').waitFor({ state: 'detached' });
    await setSpeed(this.page, 'Pause');
  }

  /** Runs at 60× until an element appears, then pauses. */
  async fastForwardUntil(shown: Locator): Promise<void> {
    await setSpeed(this.page, '60×');
    await shown.waitFor();
    await setSpeed(this.page, 'Pause');
  }

  /** Closes the topmost menu or dialog. */
  async escape(): Promise<void> {
    await this.page.keyboard.press('Escape');
  }
}
