import type { ReactNode } from 'react';
import { Button as AriaButton, MenuTrigger } from 'react-aria-components';
import { Button } from '../fields/button.tsx';
import { DesktopPopover } from '../popover/desktop-popover.tsx';
import { MenuList } from './menu-list.tsx';
import type { MenuItem } from './menu-model.ts';

export interface ActionPaneProps {
  readonly label: string;
  /** The commands for each selected object, under its name. */
  readonly sections: readonly {
    readonly id: string;
    readonly label: string;
    readonly items: readonly MenuItem[];
  }[];
}

/** The pane at the right of a management console, which keeps the commands of the context menus in view. */
export function ActionPane({ label, sections }: ActionPaneProps): ReactNode {
  return (
    <section className="c-action-pane" aria-label={label}>
      <h2>{label}</h2>
      {sections
        .filter(({ items }) => items.length > 0)
        .map((section) => (
          <div key={section.id} role="group" aria-label={section.label}>
            <h3>{section.label}</h3>
            {section.items.map((item) => (
              <ActionItem key={item.id} {...item} />
            ))}
          </div>
        ))}
    </section>
  );
}

function ActionItem({ label, children, isDisabled = false, reason, onAction }: MenuItem): ReactNode {
  if (children === undefined)
    return (
      <Button
        className="c-action"
        isDisabled={isDisabled}
        reason={reason}
        keepsFocus
        onPress={() => onAction?.()}
      >
        {label}
      </Button>
    );
  return (
    <MenuTrigger>
      <AriaButton className="c-button c-action">
        {label}
        <span aria-hidden="true">▸</span>
      </AriaButton>
      <DesktopPopover placement="bottom end" offset={0}>
        <MenuList entries={children} label={label} />
      </DesktopPopover>
    </MenuTrigger>
  );
}
