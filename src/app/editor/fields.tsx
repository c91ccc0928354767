import { useEffect, useId, useState } from 'react';

const DEBOUNCE_MS = 600;

/** A text field that commits its value when typing pauses and when it loses focus. */
export function DebouncedTextField(props: {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly hint?: string;
  readonly lines?: number;
  readonly lang?: string;
  readonly type?: 'text' | 'number';
}) {
  const id = useId();
  const { value, onChange, hint, lines = 1 } = props;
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
    'aria-describedby': hint === undefined ? undefined : `${id}-hint`,
    onChange: ({ target }: { readonly target: { readonly value: string } }) => setTyped(target.value),
    onBlur: commit,
  };
  return (
    <div className="editor-field">
      <label htmlFor={id}>{props.label}</label>
      {lines > 1 ? <textarea {...field} rows={lines} /> : <input {...field} type={props.type ?? 'text'} />}
      {hint !== undefined && (
        <p className="editor-hint" id={`${id}-hint`}>
          {hint}
        </p>
      )}
    </div>
  );
}

export function SelectField<T extends string>(props: {
  readonly label: string;
  readonly value: T;
  readonly options: readonly { readonly id: T; readonly text: string }[];
  readonly onChange: (id: T) => void;
}) {
  const id = useId();
  return (
    <div className="editor-field">
      <label htmlFor={id}>{props.label}</label>
      <select
        id={id}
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
    </div>
  );
}

export function CheckboxGroupField<T extends string>(props: {
  readonly label: string;
  readonly values: readonly T[];
  readonly options: readonly { readonly id: T; readonly text: string }[];
  readonly onChange: (ids: readonly T[]) => void;
}) {
  const { values, options } = props;
  return (
    <fieldset className="editor-many">
      <legend>{props.label}</legend>
      {options.map(({ id, text }) => (
        <label key={id}>
          <input
            type="checkbox"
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
    </fieldset>
  );
}
