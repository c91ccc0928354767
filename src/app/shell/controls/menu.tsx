import { type ReactNode, useRef, useState } from 'react';
import { useInteractOutside, useKeyboard } from 'react-aria';
import { classNames } from '#ui';
import { ActionButton, type ActionButtonProps, LinkButton } from './button.tsx';
import { Card } from './card.tsx';
import './menu.css';

/** A command or a link. */
export type MenuAction = { readonly label: string } & (
  | { readonly onAction: () => void }
  | { readonly href: string }
);

interface MenuButtonProps extends Omit<ActionButtonProps, 'ref' | 'onPress'> {
  readonly actions: readonly MenuAction[];
  /** List items that follow the actions. */
  readonly footer?: ReactNode;
}

function reveal(list: HTMLElement | null): void {
  list?.scrollIntoView({ block: 'nearest' });
}

/**
 * A button that discloses a list of buttons and links. React Aria's `Menu` would add 40 kB to the rack room,
 * and loading it on demand would fail just when a trainee who is offline needs to export their run.
 */
export function MenuButton({ actions, footer, className, ...props }: MenuButtonProps) {
  const root = useRef<HTMLDivElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  const close = () => {
    setOpen(false);
    button.current?.focus();
  };
  // Close first, so that a dialog that the command opens returns the focus to the menu's button.
  const run = (command: () => void) => {
    close();
    command();
  };
  const { keyboardProps } = useKeyboard({ isDisabled: !isOpen, shortcuts: { Escape: close } });
  useInteractOutside({ ref: root, isDisabled: !isOpen, onInteractOutside: () => setOpen(false) });
  return (
    <div {...keyboardProps} ref={root} className={classNames('app-menu', className)}>
      <ActionButton {...props} ref={button} aria-expanded={isOpen} onPress={() => setOpen(!isOpen)} />
      {isOpen && (
        <Card as="ul" className="app-menu-list" ref={reveal}>
          {actions.map((action) => (
            <li key={action.label}>
              {'href' in action ? (
                <LinkButton kind="quiet" href={action.href}>
                  {action.label}
                </LinkButton>
              ) : (
                <ActionButton kind="quiet" onPress={() => run(action.onAction)}>
                  {action.label}
                </ActionButton>
              )}
            </li>
          ))}
          {footer}
        </Card>
      )}
    </div>
  );
}
