import type { ReactNode } from 'react';
import { Select as AriaSelect, Button, type Key, ListBox, SelectValue } from 'react-aria-components';
import { DesktopPopover } from '../popover/desktop-popover.tsx';
import { useTranslator } from '../use-text.ts';
import { FieldLabel } from './field-label.tsx';
import { FieldMessages } from './field-messages.tsx';
import { type FieldProps, getFieldClassName, toAriaFieldProps } from './field-props.ts';
import { ListBoxOption, type Option } from './options.tsx';

export interface SelectProps extends FieldProps {
  readonly options: readonly Option[];
  readonly value: string | null;
  readonly onChange: (id: string) => void;
  readonly placeholder?: string;
}

/** A single-selection drop-down list. */
export function Select(props: SelectProps): ReactNode {
  const t = useTranslator();
  return (
    <AriaSelect
      {...toAriaFieldProps(props)}
      className={getFieldClassName(props, 'select')}
      value={props.value}
      onChange={(key: Key | null) => key !== null && props.onChange(String(key))}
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
