import type { ReactNode } from 'react';
import { NumberField as AriaNumberField, Button, Group, Input } from 'react-aria-components';
import { FieldLabel } from './field-label.tsx';
import { FieldMessages } from './field-messages.tsx';
import { type FieldProps, getFieldClassName, toAriaFieldProps } from './field-props.ts';

export interface NumberFieldProps extends FieldProps {
  readonly value: number;
  readonly onChange?: (value: number) => void;
  readonly min?: number;
  readonly max?: number;
  readonly step?: number;
  /** The unit shown after the field, such as "seconds". */
  readonly unit?: string;
}

/** A number format without thousands separators, as in the Windows Server 2003 consoles. */
const plainNumbers = { useGrouping: false } as const;

/** A numeric field with spin buttons. */
export function NumberField(props: NumberFieldProps): ReactNode {
  return (
    <AriaNumberField
      {...toAriaFieldProps(props)}
      className={getFieldClassName(props, 'number-field')}
      value={props.value}
      isReadOnly={props.isReadOnly ?? false}
      autoFocus={props.shouldFocus ?? false}
      formatOptions={plainNumbers}
      {...(props.onChange ? { onChange: props.onChange } : {})}
      {...(props.min === undefined ? {} : { minValue: props.min })}
      {...(props.max === undefined ? {} : { maxValue: props.max })}
      {...(props.step === undefined ? {} : { step: props.step })}
    >
      <FieldLabel text={props.label} />
      <span className="c-number-row">
        <Group className="c-number">
          <Input className="c-input" />
          {/* These buttons are for the mouse only. Keyboard users press the arrow keys in the field. */}
          <span className="c-spin" aria-hidden="true">
            <Button slot="increment" className="c-spin-button">
              ▴
            </Button>
            <Button slot="decrement" className="c-spin-button">
              ▾
            </Button>
          </span>
        </Group>
        {props.unit ? <span>{props.unit}</span> : null}
      </span>
      <FieldMessages description={props.description} error={props.error} />
    </AriaNumberField>
  );
}
