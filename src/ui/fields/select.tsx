import type { ReactNode } from 'react';
import { Select as AriaSelect, Button, ListBox, SelectValue } from 'react-aria-components';
import { DesktopPopover } from '../popover/desktop-popover.tsx';
import { useTranslator } from '../use-text.ts';
import { FieldLabel } from './field-label.tsx';
import { FieldMessages } from './field-messages.tsx';
import { type FieldProps, getFieldClassName, toAriaFieldProps } from './field-props.ts';
import { ListBoxOption, type Option, selectOption } from './options.tsx';

export interface SelectProps<Id extends string = string> extends FieldProps {
  readonly options: readonly Option<Id>[];
  readonly value: Id | null;
  readonly onChange: (id: Id) => void;
  readonly placeholder?: string;
}

/** A single-selection drop-down list. */
export function Select<Id extends string>(props: SelectProps<Id>): ReactNode {
  const t = useTranslator();
  return (
    <AriaSelect
      {...toAriaFieldProps(props)}
      className={getFieldClassName(props, 'select')}
      value={props.value}
      onChange={selectOption(props.options, props.onChange)}
      placeholder={props.placeholder ?? t('ui:select.placeholder')}
      autoFocus={props.shouldFocus ?? false}
    >
      <FieldLabel text={props.label} />
      <Button className="c-select-button">
        <SelectValue className="c-select-value" />
        <DropDownArrow />
      </Button>
      <FieldMessages description={props.description} error={props.error} />
      <DesktopPopover className="c-drop-list" offset={0}>
        <ListBox className="c-listbox" items={props.options}>
          {(option) => <ListBoxOption option={option} />}
        </ListBox>
      </DesktopPopover>
    </AriaSelect>
  );
}

/** The arrow button on the right of a drop-down list. */
export function DropDownArrow(): ReactNode {
  return (
    <span className="c-drop-arrow" aria-hidden="true">
      <svg viewBox="0 0 7 4" width="7" height="4" aria-hidden="true">
        <path d="M0 0h7L3.5 4z" fill="currentColor" />
      </svg>
    </span>
  );
}
