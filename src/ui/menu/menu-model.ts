import type { ReactNode } from 'react';

/** A command or submenu in a menu bar, context menu or Start menu. */
export interface MenuItem {
  readonly id: string;
  readonly label: string;
  /** The underlined letter that activates the item. It should appear in the label. */
  readonly accessKey?: string;
  readonly isDisabled?: boolean;
  /** Why the item is disabled, in the real product's terms. It is announced and shown as a tooltip. */
  readonly reason?: string;
  readonly children?: readonly MenuEntry[];
  /** Whether a check mark is shown. Setting it to either value makes the item checkable. */
  readonly isChecked?: boolean;
  /** Displays the item in bold to mark it as the double-click action. */
  readonly isDefault?: boolean;
  readonly icon?: ReactNode;
  /** The shortcut shown on the right, such as `F5`. The key itself must be handled separately. */
  readonly shortcut?: string;
  readonly onAction?: () => void;
}

export interface MenuSeparator {
  readonly id: string;
  readonly kind: 'separator';
}

export type MenuEntry = MenuItem | MenuSeparator;

export function isSeparator(entry: MenuEntry): entry is MenuSeparator {
  return 'kind' in entry;
}

/** Finds the enabled menu item that has the given access key. */
export function findItemByAccessKey(entries: readonly MenuEntry[], letter: string): MenuItem | undefined {
  const wanted = letter.toLowerCase();
  for (const entry of entries) {
    if (isSeparator(entry) || entry.isDisabled) continue;
    if (entry.accessKey?.toLowerCase() === wanted) return entry;
  }
  return undefined;
}

/**
 * Splits a label around its access key, as in `['', 'F', 'ile']`. With no match, returns `[label, '', '']`.
 */
export function splitAtAccessKey(
  label: string,
  accessKey: string | undefined,
): readonly [string, string, string] {
  const at = accessKey ? label.toLowerCase().indexOf(accessKey.toLowerCase()) : -1;
  if (at < 0) return [label, '', ''];
  return [label.slice(0, at), label.slice(at, at + 1), label.slice(at + 1)];
}
