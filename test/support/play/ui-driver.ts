import type { Locator, Page } from 'playwright-core';

/**
 * The user actions needed to play a level, with elements located by role and label. One implementation uses
 * the mouse, and the other uses only the keyboard.
 */
export interface UiDriver extends RepairDriver {
  readonly page: Page;
  /** Activates a button, link, check box or radio button. */
  press(target: Locator): Promise<void>;
  /** Replaces the contents of a text field. */
  fill(field: Locator, text: string): Promise<void>;
  /** Fills all four octets of the IP address field with this label. */
  fillAddress(form: Locator, label: string, address: string): Promise<void>;
  /** Opens a drop-down list and selects an option. */
  choose(dropDown: Locator, option: string): Promise<void>;
  /** Moves options from the list box labeled `from` to the adjacent one. */
  moveOptions(form: Locator, from: string, options: readonly string[]): Promise<void>;
  /** Selects a list or tree row by its text. */
  selectRow(list: Locator, row: string): Promise<void>;
  /** Opens a list or tree row with a double-click or Enter. */
  openRow(list: Locator, row: string): Promise<void>;
  /** Runs a command from the context menu of a list or tree row. */
  command(window: Locator, list: Locator, row: string, path: readonly string[]): Promise<void>;
  /** Opens a menu with `button` and selects the item at `path`. */
  menu(button: Locator, path: readonly string[]): Promise<void>;
  /** Connects a cable between two ports, each written as `DEVICE/port`. */
  connect(from: string, to: string): Promise<void>;
  pressPower(device: string): Promise<void>;
  /** Opens a server screen. */
  openScreen(node: string): Promise<void>;
}

/** The hands-on repairs. A part is written as `DEVICE/slot`, and a port as `DEVICE/port`. */
export interface RepairDriver {
  removePart(part: string): Promise<void>;
  /** Installs a new part, of the given size if it is a drive, or the removed part that has this label. */
  installPart(part: string, spare?: { readonly sizeGb?: number; readonly removed?: string }): Promise<void>;
  /** Replaces the cable at a port with a new one. */
  replaceCable(port: string): Promise<void>;
  resetBreaker(device: string): Promise<void>;
}

/** Locates one octet (1 to 4) of an IP address field. */
export function addressOctet(form: Locator, label: string, position: number): Locator {
  return form.getByRole('textbox', { name: new RegExp(`^${label}:* .*${position} of 4$`) });
}

/** Locates the first row or option that contains an element with exactly this text. */
export function rowWithText(list: Locator, text: string): Locator {
  return list
    .getByRole('row')
    .or(list.getByRole('option'))
    .filter({ has: list.page().getByText(text, { exact: true }) })
    .first();
}
