import { type KeyboardEvent, type ReactNode, useState } from 'react';
import { NumberField as AriaNumberField, Button, Group, Input } from 'react-aria-components';
import { useTranslator } from '../use-text.ts';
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

/**
 * A numeric field with spin buttons. A number that is out of range changes to the nearest limit, which the
 * field announces as the user types. An empty field returns to its previous value.
 */
export function NumberField(props: NumberFieldProps): ReactNode {
  const { min = Number.NEGATIVE_INFINITY, max = Number.POSITIVE_INFINITY } = props;
  const t = useTranslator();
  const [lastTyped, setLastTyped] = useState(Number.NaN);
  const limitNotice =
    lastTyped > max
      ? t('ui:number.tooLarge', { max })
      : lastTyped < min
        ? t('ui:number.tooSmall', { min })
        : undefined;
  // Enter corrects an invalid entry but does not submit the dialog, so that the user sees the correction.
  const holdInvalidEntry = (event: KeyboardEvent<HTMLInputElement>) => {
    const typed = Number.parseFloat(event.currentTarget.value);
    if (event.key === 'Enter' && !(typed >= min && typed <= max)) event.preventDefault();
  };
  return (
    <AriaNumberField
      {...toAriaFieldProps(props)}
      className={getFieldClassName(props, 'number-field')}
      value={props.value}
      isReadOnly={props.isReadOnly ?? false}
      autoFocus={props.shouldFocus ?? false}
      formatOptions={plainNumbers}
      onChange={(value) => Number.isNaN(value) || props.onChange?.(value)}
      {...(props.min === undefined ? {} : { minValue: props.min })}
      {...(props.max === undefined ? {} : { maxValue: props.max })}
      {...(props.step === undefined ? {} : { step: props.step })}
    >
      <FieldLabel text={props.label} />
      <span className="c-number-row">
        <Group className="c-number">
          <Input
            className="c-input"
            onKeyDownCapture={holdInvalidEntry}
            onInput={(event) => setLastTyped(Number.parseFloat(event.currentTarget.value))}
          />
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
      <FieldMessages description={limitNotice ?? props.description} error={props.error} />
    </AriaNumberField>
  );
}
