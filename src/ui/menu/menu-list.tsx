import type { KeyboardEvent, ReactNode } from 'react';
import { MenuItem as AriaMenuItem, Menu, Separator, SubmenuTrigger, Text } from 'react-aria-components';
import { classNames } from '../class-names.ts';
import { DesktopPopover } from '../popover/desktop-popover.tsx';
import { useNarrowScreen } from '../use-narrow-screen.ts';
import { useTranslator } from '../use-text.ts';
import {
  findItemByAccessKey,
  isSeparator,
  type MenuEntry,
  type MenuItem,
  splitAtAccessKey,
} from './menu-model.ts';

export interface MenuListProps {
  readonly entries: readonly MenuEntry[];
  readonly label: string;
  readonly onClose?: () => void;
  /** Focuses the first item immediately. Set it when the menu is opened with the keyboard. */
  readonly shouldFocusFirst?: boolean;
}

/** Renders a menu's items, separators and submenus. Disabled items explain why they are unavailable. */
export function MenuList({ entries, label, onClose, shouldFocusFirst }: MenuListProps): ReactNode {
  const isNarrow = useNarrowScreen();
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key.length !== 1 || event.key === ' ' || event.ctrlKey || event.metaKey) return;
    const item = findItemByAccessKey(entries, event.key);
    if (item === undefined || item.children !== undefined) return;
    event.preventDefault();
    event.stopPropagation();
    onClose?.();
    item.onAction?.();
  };
  return (
    <div className="c-menu-keys" ref={scrollOnOverflow} onKeyDownCapture={onKeyDown}>
      <Menu
        className="c-menu"
        aria-label={label}
        {...(onClose ? { onClose } : {})}
        {...(shouldFocusFirst ? { autoFocus: 'first' as const } : {})}
      >
        {entries.map((entry) => renderEntry(entry, isNarrow, onClose))}
      </Menu>
    </div>
  );
}

/**
 * Enables scrolling only if the entries do not fit. Overflowing entries would cover the trigger button and
 * intercept its click. A menu that fits is not clipped, so its tooltips can extend beyond it.
 */
function scrollOnOverflow(box: HTMLElement | null): (() => void) | undefined {
  if (box === null) return undefined;
  const observer = new ResizeObserver(() => {
    const menu = box.querySelector<HTMLElement>('.c-menu');
    box.toggleAttribute('data-all-fit', menu !== null && menu.offsetHeight <= box.clientHeight + 1);
  });
  observer.observe(box);
  return () => observer.disconnect();
}

/** A label with its access key underlined. */
export function AccessKeyLabel({
  label,
  accessKey,
}: {
  label: string;
  accessKey?: string | undefined;
}): ReactNode {
  const [head, key, tail] = splitAtAccessKey(label, accessKey);
  if (key === '') return label;
  return (
    <span>
      {head}
      <u>{key}</u>
      {tail}
    </span>
  );
}

function renderEntry(entry: MenuEntry, isNarrow: boolean, onClose: (() => void) | undefined): ReactNode {
  if (isSeparator(entry)) return <Separator key={entry.id} className="c-menu-separator" />;
  if (entry.children === undefined || entry.isDisabled) return <Item key={entry.id} item={entry} />;
  return (
    <SubmenuTrigger key={entry.id} delay={120}>
      <Item item={entry} hasSubmenu />
      <DesktopPopover
        {...(isNarrow
          ? { placement: 'bottom start', offset: 0, crossOffset: 24 }
          : { offset: -3, crossOffset: -3 })}
      >
        <MenuList entries={entry.children} label={entry.label} {...(onClose ? { onClose } : {})} />
      </DesktopPopover>
    </SubmenuTrigger>
  );
}

function Item({ item, hasSubmenu = false }: { item: MenuItem; hasSubmenu?: boolean }): ReactNode {
  const t = useTranslator();
  const blocked = item.isDisabled === true;
  const isCheckable = item.isChecked !== undefined;
  const reason = blocked && item.reason ? t('ui:menu.unavailable', { reason: item.reason }) : '';
  return (
    <AriaMenuItem
      id={item.id}
      textValue={item.label}
      className={classNames('c-menu-item', item.isDefault && 'is-default', blocked && 'is-disabled')}
      onAction={() => {
        if (!blocked) item.onAction?.();
      }}
      shouldCloseOnSelect={!blocked}
      // Avoid React Aria's isDisabled, because a disabled item must stay focusable for its reason to be read.
      render={(props) => {
        const domProps = props as React.JSX.IntrinsicElements['div'];
        return (
          <div
            {...domProps}
            role={isCheckable ? 'menuitemcheckbox' : domProps.role}
            {...(isCheckable ? { 'aria-checked': item.isChecked } : {})}
            {...(blocked ? { 'aria-disabled': true } : {})}
            {...(reason === '' ? {} : { 'data-reason': reason })}
            {...(item.shortcut === undefined ? {} : { 'aria-keyshortcuts': item.shortcut })}
          />
        );
      }}
    >
      <span className="c-menu-mark" aria-hidden="true">
        {item.isChecked ? '✓' : item.icon}
      </span>
      <Text slot="label" className="c-menu-label">
        <AccessKeyLabel label={item.label} accessKey={item.accessKey} />
      </Text>
      {/* CSS draws the shortcut and reason, so that the visible text matches the accessible name. */}
      <span className="c-menu-shortcut" data-keys={item.shortcut} />
      <span className="c-menu-arrow" aria-hidden="true">
        {hasSubmenu ? '▸' : ''}
      </span>
      {reason === '' ? null : (
        <Text slot="description" className="c-menu-reason">
          {reason}
        </Text>
      )}
    </AriaMenuItem>
  );
}
