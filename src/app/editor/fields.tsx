import { useEffect, useId, useState } from 'react';
import { CheckboxField, FieldGroup } from '../shell/controls/choice.tsx';
import { FieldErrors, InputField, SelectField, TextAreaField } from '../shell/controls/field.tsx';
import type { Option } from '../shell/controls/input.tsx';
import { useFieldErrors } from './field-errors.tsx';
import { useItemNames } from './section.tsx';

const DEBOUNCE_MS = 600;

interface FieldProps {
  readonly label: string;
  /** The keys of the values whose errors the field shows. */
  readonly valueKeys: readonly string[];
  readonly hint?: string;
}

/** Returns a field's properties with its errors, and registers the field in the error summary. */
function useLevelField({ label, valueKeys, hint }: FieldProps) {
  const id = useId();
  const fullLabel = [...useItemNames(), label].join(', ');
  const errors = useFieldErrors(valueKeys, { elementId: id, label: fullLabel, isSection: false });
  return { id, label, hint, errors };
}

/** Converts input to a number. Other input stays text, so that the field keeps it and shows an error. */
export const parseWholeNumber = (typed: string): number | string =>
  /^\s*\d{1,15}\s*$/.test(typed) ? Number(typed) : typed;

/** A text field that commits its value when typing pauses and when it loses focus. */
export function DebouncedTextField(
  props: FieldProps & {
    readonly value: string;
    readonly onChange: (value: string) => void;
    readonly lines?: number;
    readonly lang?: string;
    readonly inputMode?: 'text' | 'numeric';
  },
) {
  const field = useLevelField(props);
  const { value, onChange, lines = 1 } = props;
  const [typed, setTyped] = useState<string | null>(null);
  const commit = () => {
    if (typed !== null && typed !== value) onChange(typed);
    setTyped(null);
  };
  useEffect(() => {
    if (typed === null || typed === value) return;
    const timer = setTimeout(() => onChange(typed), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [typed, value, onChange]);
  const input = { ...field, value: typed ?? value, lang: props.lang, onChange: setTyped, onBlur: commit };
  return lines > 1 ? (
    <TextAreaField {...input} rows={lines} />
  ) : (
    <InputField {...input} inputMode={props.inputMode} />
  );
}

export function LevelSelectField<T extends string>(
  props: FieldProps & {
    readonly value: T;
    readonly options: readonly Option<T>[];
    readonly onChange: (id: T) => void;
  },
) {
  const { value, options, onChange } = props;
  return <SelectField {...useLevelField(props)} value={value} options={options} onChange={onChange} />;
}

export function CheckboxGroupField<T extends string>(
  props: FieldProps & {
    readonly values: readonly T[];
    readonly options: readonly Option<T>[];
    readonly onChange: (ids: readonly T[]) => void;
  },
) {
  const { values, options } = props;
  const { id, label, hint, errors } = useLevelField(props);
  const isInvalid = errors.length > 0;
  const describedBy = [isInvalid && `${id}-error`, hint !== undefined && `${id}-hint`].filter(Boolean);
  const toggle = (toggled: T, isChecked: boolean) =>
    props.onChange(
      options.map((one) => one.id).filter((one) => (one === toggled ? isChecked : values.includes(one))),
    );
  return (
    <FieldGroup id={id} label={label} isInline>
      {options.map((option) => (
        <CheckboxField
          key={option.id}
          size="small"
          aria-invalid={isInvalid || undefined}
          aria-describedby={describedBy.join(' ') || undefined}
          checked={values.includes(option.id)}
          onChange={(isChecked) => toggle(option.id, isChecked)}
        >
          {option.label}
        </CheckboxField>
      ))}
      <FieldErrors id={`${id}-error`} messages={errors} />
      {hint !== undefined && (
        <p className="app-hint" id={`${id}-hint`}>
          {hint}
        </p>
      )}
    </FieldGroup>
  );
}
