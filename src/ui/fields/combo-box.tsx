import type { ReactNode } from 'react';
import { ComboBox as AriaComboBox, Button, Group, Input, ListBox } from 'react-aria-components';
import { DesktopPopover } from '../popover/desktop-popover.tsx';
import { FieldLabel } from './field-label.tsx';
import { FieldMessages } from './field-messages.tsx';
import { type FieldProps, getFieldClassName, toAriaFieldProps } from './field-props.ts';
import { ListBoxOption, type Option } from './options.tsx';
import { DropDownArrow } from './select.tsx';

export interface ComboBoxProps extends FieldProps {
  readonly options: readonly Option[];
  /** The text that the user typed or selected. */
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/** A text field with a drop-down list of suggestions. It accepts any text. */
export function ComboBox(props: ComboBoxProps): ReactNode {
  return (
    <AriaComboBox
      {...toAriaFieldProps(props)}
      className={getFieldClassName(props, 'combo-box')}
      inputValue={props.value}
      onInputChange={props.onChange}
      defaultItems={props.options}
      allowsCustomValue
      menuTrigger="manual"
      autoFocus={props.shouldFocus ?? false}
    >
      <FieldLabel text={props.label} />
      <Group className="c-combo">
        <Input className="c-input" data-autofocus={props.shouldFocus || undefined} spellCheck={false} />
        <Button className="c-combo-button">
          <DropDownArrow />
        </Button>
      </Group>
      <FieldMessages description={props.description} error={props.error} />
      <DesktopPopover className="c-drop-list" offset={0}>
        <ListBox<Option> className="c-listbox">{(option) => <ListBoxOption option={option} />}</ListBox>
      </DesktopPopover>
    </AriaComboBox>
  );
}
