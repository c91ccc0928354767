import { type HTMLAttributes, type KeyboardEvent, type MouseEvent, type ReactNode, useState } from 'react';
import { Button, MenuTrigger } from 'react-aria-components';
import { DesktopPopover } from '../popover/desktop-popover.tsx';
import { useTranslator } from '../use-text.ts';
import { MenuList } from './menu-list.tsx';
import type { MenuEntry } from './menu-model.ts';
import { useLongPress } from './use-long-press.ts';

/** The result of `useContextMenu`. Spread `props` on the target element and render `menu` next to it. */
export interface ContextMenuHandle {
  readonly props: HTMLAttributes<HTMLElement>;
  readonly menu: ReactNode;
}

interface OpenMenu {
  readonly x: number;
  readonly y: number;
  readonly isByKey: boolean;
  readonly entries: readonly MenuEntry[];
}

/**
 * Opens a context menu on right-click, Shift+F10, the Menu key or a long press. `entriesFor` receives the
 * clicked or focused element. If it returns an empty list, no menu opens.
 */
export function useContextMenu(
  entriesFor: (target: Element) => readonly MenuEntry[],
  label?: string,
): ContextMenuHandle {
  const t = useTranslator();
  const [open, setOpen] = useState<OpenMenu | null>(null);
  const longPress = useLongPress();

  const openAt = (target: Element, x: number, y: number, isByKey = false): void => {
    const entries = entriesFor(target);
    if (entries.length > 0) setOpen({ x, y, isByKey, entries });
  };
  const props: HTMLAttributes<HTMLElement> = {
    onContextMenu: (event: MouseEvent) => {
      event.preventDefault();
      event.stopPropagation();
      openAt(event.target as Element, event.clientX, event.clientY);
    },
    onKeyDown: (event: KeyboardEvent) => {
      if (event.key !== 'ContextMenu' && !(event.key === 'F10' && event.shiftKey)) return;
      event.preventDefault();
      event.stopPropagation();
      const target = event.target as Element;
      const box = target.getBoundingClientRect();
      openAt(target, box.left + 24, Math.min(box.bottom, box.top + 24), true);
    },
    ...longPress,
  };
  const name = label ?? t('ui:menu.context');
  const menu =
    open === null ? null : (
      <MenuTrigger isOpen onOpenChange={(isOpen) => !isOpen && setOpen(null)}>
        <Button
          className="c-menu-anchor"
          style={{ insetInlineStart: 'auto', left: open.x, top: open.y }}
          aria-label={name}
          excludeFromTabOrder
        />
        <DesktopPopover placement="bottom start" offset={0}>
          <MenuList
            entries={open.entries}
            label={name}
            onClose={() => setOpen(null)}
            shouldFocusFirst={open.isByKey}
          />
        </DesktopPopover>
      </MenuTrigger>
    );
  return { props, menu };
}
