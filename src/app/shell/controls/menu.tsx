import { type ReactNode, useRef, useState } from 'react';
import { Menu, MenuItem, MenuTrigger, Popover } from 'react-aria-components';
import { flushSync } from 'react-dom';
import { AriaLocaleProvider } from '#ui';
import { ActionButton, type ActionButtonProps } from './button.tsx';
import './card.css';
import './menu.css';

/** A command or a link. */
export type MenuAction = { readonly label: string } & (
  | { readonly onAction: () => void }
  | { readonly href: string }
);

interface MenuButtonProps extends Omit<ActionButtonProps, 'ref' | 'onPress'> {
  /** A function is called only while the menu is open. */
  readonly actions: readonly MenuAction[] | (() => readonly MenuAction[]);
  /** A note below the actions. */
  readonly footer?: ReactNode;
}

/** A button that opens a menu of commands and links. */
export function MenuButton({ actions, footer, ...props }: MenuButtonProps) {
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  // A native dialog returns the focus to the element that had it, and React Aria restores it a frame too late.
  const closeAndRun = (command: () => void) => {
    flushSync(() => setOpen(false));
    button.current?.focus();
    command();
  };
  const items = typeof actions !== 'function' ? actions : isOpen ? actions() : [];
  return (
    <AriaLocaleProvider>
      <MenuTrigger isOpen={isOpen} onOpenChange={setOpen}>
        <ActionButton {...props} ref={button} />
        <Popover className="app-card app-menu" placement="bottom end">
          <Menu className="app-menu-list">
            {items.map((action) => (
              <MenuItem
                key={action.label}
                id={action.label}
                className="app-menu-item"
                {...('href' in action
                  ? { href: action.href }
                  : { onAction: () => closeAndRun(action.onAction) })}
              >
                {action.label}
              </MenuItem>
            ))}
          </Menu>
          {footer}
        </Popover>
      </MenuTrigger>
    </AriaLocaleProvider>
  );
}
