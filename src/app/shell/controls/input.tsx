// The inputs here, and the `dialog` in dialog.tsx, are native elements. Unlike React Aria's replacements, they
// open a touch device's own pickers, show the browser's validation messages, use the top layer and add nothing
// to the download.

import type { ComponentProps } from 'react';
import { classNames } from '#ui';
import './input.css';

/** An element's attributes, with an `onChange` that receives the new value instead of the event. */
type InputProps<Tag extends 'input' | 'textarea' | 'select', Value> = Omit<
  ComponentProps<Tag>,
  'onChange'
> & {
  readonly onChange?: ((value: Value) => void) | undefined;
};

export function TextInput({ className, onChange, ...props }: InputProps<'input', string>) {
  return (
    <input
      {...props}
      className={classNames('app-input', className)}
      onChange={({ target }) => onChange?.(target.value)}
    />
  );
}

export function TextArea({ className, onChange, ...props }: InputProps<'textarea', string>) {
  return (
    <textarea
      {...props}
      className={classNames('app-input', className)}
      onChange={({ target }) => onChange?.(target.value)}
    />
  );
}

export function RangeInput({ onChange, ...props }: InputProps<'input', number>) {
  return <input {...props} type="range" onChange={({ target }) => onChange?.(target.valueAsNumber)} />;
}

export type ChoiceInputProps = Omit<InputProps<'input', boolean>, 'size' | 'type'> & {
  readonly type: 'checkbox' | 'radio';
  readonly size?: 'small' | undefined;
};

export function ChoiceInput({ size, className, onChange, ...props }: ChoiceInputProps) {
  return (
    <input
      {...props}
      className={classNames('app-check', className)}
      data-size={size}
      onChange={({ target }) => onChange?.(target.checked)}
    />
  );
}

export interface Option<Id extends string | number = string | number> {
  readonly id: Id;
  readonly label: string;
  /** The heading under which a drop-down list shows the option. */
  readonly group?: string | undefined;
  readonly lang?: string;
  readonly isDisabled?: boolean;
}

export type SelectInputProps<Id extends Option['id']> = Omit<
  InputProps<'select', NoInfer<Id>>,
  'value' | 'children'
> & {
  readonly options: readonly Option<Id>[];
  readonly value?: Id | undefined;
};

export function SelectInput<Id extends Option['id']>({
  options,
  className,
  onChange,
  ...props
}: SelectInputProps<Id>) {
  const select = (value: string) => {
    const option = options.find(({ id }) => String(id) === value);
    if (option !== undefined) onChange?.(option.id);
  };
  return (
    <select
      {...props}
      className={classNames('app-input', className)}
      onChange={({ target }) => select(target.value)}
    >
      {renderOptions(options)}
    </select>
  );
}

/** Each group appears in the position of its first option. */
function renderOptions(options: readonly Option[]) {
  return options.map((option) => {
    const { group } = option;
    if (group === undefined) return renderOption(option);
    if (options.find((other) => other.group === group) !== option) return null;
    return (
      <optgroup key={`group ${group}`} label={group}>
        {options.filter((other) => other.group === group).map(renderOption)}
      </optgroup>
    );
  });
}

const renderOption = ({ id, label, lang, isDisabled }: Option) => (
  <option key={id} value={id} lang={lang} disabled={isDisabled}>
    {label}
  </option>
);
