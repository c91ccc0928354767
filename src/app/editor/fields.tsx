import { useEffect, useId, useState } from 'react';
import { FieldErrors, useFieldErrors } from './field-errors.tsx';
import { useItemNames } from './section.tsx';

const DEBOUNCE_MS = 600;

interface FieldProps {
  readonly label: string;
  /** The keys of the values whose errors the field shows. */
  readonly valueKeys: readonly string[];
  readonly hint?: string;
}

/** Returns the attributes that link a control to its hint and errors, and the elements that show them. */
function useField({ label, valueKeys, hint }: FieldProps) {
  const id = useId();
  const fullLabel = [...useItemNames(), label].join(', ');
  const errors = useFieldErrors(valueKeys, { elementId: id, label: fullLabel, isSection: false });
  const describedBy = [errors.length > 0 && `${id}-error`, hint !== undefined && `${id}-hint`].filter(
    Boolean,
  );
  const aria = {
    'aria-invalid': errors.length > 0 || undefined,
    'aria-describedby': describedBy.join(' ') || undefined,
  };
  const notes = (
    <>
      <FieldErrors id={id} messages={errors} />
      {hint !== undefined && (
        <p className="editor-hint" id={`${id}-hint`}>
          {hint}
        </p>
      )}
    </>
  );
  return { id, aria, notes };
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
  const { id, aria, notes } = useField(props);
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
  const field = {
    id,
    className: 'app-select',
    value: typed ?? value,
    lang: props.lang,
    ...aria,
    onChange: ({ target }: { readonly target: { readonly value: string } }) => setTyped(target.value),
    onBlur: commit,
  };
  return (
    <div className="editor-field">
      <label htmlFor={id}>{props.label}</label>
      {lines > 1 ? <textarea {...field} rows={lines} /> : <input {...field} inputMode={props.inputMode} />}
      {notes}
    </div>
  );
}

export function SelectField<T extends string>(
  props: FieldProps & {
    readonly value: T;
    readonly options: readonly { readonly id: T; readonly text: string }[];
    readonly onChange: (id: T) => void;
  },
) {
  const { id, aria, notes } = useField(props);
  return (
    <div className="editor-field">
      <label htmlFor={id}>{props.label}</label>
      <select
        id={id}
        {...aria}
        className="app-select"
        value={props.value}
        onChange={({ target }) => props.onChange(target.value as T)}
      >
        {props.options.map((option) => (
          <option key={option.id} value={option.id}>
            {option.text}
          </option>
        ))}
      </select>
      {notes}
    </div>
  );
}

export function CheckboxGroupField<T extends string>(
  props: FieldProps & {
    readonly values: readonly T[];
    readonly options: readonly { readonly id: T; readonly text: string }[];
    readonly onChange: (ids: readonly T[]) => void;
  },
) {
  const { values, options } = props;
  const { id: groupId, aria, notes } = useField(props);
  return (
    <fieldset className="editor-many" id={groupId}>
      <legend>{props.label}</legend>
      {options.map(({ id, text }) => (
        <label key={id}>
          <input
            type="checkbox"
            {...aria}
            checked={values.includes(id)}
            onChange={({ target }) =>
              props.onChange(
                options.flatMap((one) =>
                  (one.id === id ? target.checked : values.includes(one.id)) ? [one.id] : [],
                ),
              )
            }
          />
          {text}
        </label>
      ))}
      {notes}
    </fieldset>
  );
}
