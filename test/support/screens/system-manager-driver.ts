import type { Locator } from 'playwright-core';
import { DesktopDriver } from './desktop-driver.ts';

/** Operates the Exchange System Manager tree. */
export class SystemManagerDriver extends DesktopDriver {
  async open(): Promise<void> {
    await this.start('All Programs', 'Microsoft Exchange', 'Exchange System Manager');
  }

  treeRow(name: string): Locator {
    return this.page.getByRole('treegrid', { name: 'Organization' }).getByRole('row', { name });
  }

  /** Selects a command from a row's context menu. */
  async command(row: Locator, ...path: readonly string[]): Promise<void> {
    await this.openContextMenu(row);
    await this.pick(...path);
  }

  /** Expands a mailbox store and selects its Mailboxes node by keyboard. */
  async showMailboxes(store: Locator): Promise<void> {
    await store.click();
    if ((await store.getAttribute('aria-expanded')) !== 'true') await this.page.keyboard.press('ArrowRight');
    await this.page.keyboard.press('ArrowDown');
    await this.page.getByText(/^This store contains/).waitFor();
  }
}
