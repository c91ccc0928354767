import type { ReactNode } from 'react';
import { RadioGroup as AriaRadioGroup, Radio } from 'react-aria-components';
import { FieldLabel } from './field-label.tsx';
import { FieldMessages } from './field-messages.tsx';
import { type FieldProps, getFieldClassName, toAriaFieldProps } from './field-props.ts';
import { type Option, selectOption } from './options.tsx';

export interface RadioGroupProps<Id extends string = string> extends FieldProps {
  readonly options: readonly Option<Id>[];
  readonly value: Id | null;
  readonly onChange: (id: Id) => void;
}

export function RadioGroup<Id extends string>(props: RadioGroupProps<Id>): ReactNode {
  return (
    <AriaRadioGroup
      {...toAriaFieldProps(props)}
      className={getFieldClassName(props, 'radio-group')}
      value={props.value}
      onChange={selectOption(props.options, props.onChange)}
    >
      <FieldLabel text={props.label} />
      {props.options.map((option) => (
        <Radio key={option.id} value={option.id} className="c-radio" isDisabled={option.isDisabled ?? false}>
          <span className="c-radio-dot" aria-hidden="true" />
          <span>
            {option.label}
            {option.description ? <span className="c-radio-description">{option.description}</span> : null}
          </span>
        </Radio>
      ))}
      <FieldMessages description={props.description} error={props.error} />
    </AriaRadioGroup>
  );
}
