import { type ReactNode, useId } from 'react';
import { classNames } from '#ui';
import { ChoiceInput, type ChoiceInputProps } from './input.tsx';
import './choice.css';

/** `className` applies to the label, which encloses the input. */
function ChoiceField({ className, children, ...input }: ChoiceInputProps) {
  return (
    <label className={classNames('app-choice', className)}>
      <ChoiceInput {...input} />
      <span>{children}</span>
    </label>
  );
}

export const CheckboxField = (props: Omit<ChoiceInputProps, 'type'>) => (
  <ChoiceField {...props} type="checkbox" />
);

interface FieldGroupProps {
  /** A group without a label needs an `aria-label`. */
  readonly label?: ReactNode;
  readonly 'aria-label'?: string;
  /** Arranges the fields in a row that wraps. */
  readonly isInline?: boolean;
  readonly id?: string;
  readonly className?: string;
}

export function FieldGroup({
  label,
  isInline,
  className,
  children,
  ...props
}: FieldGroupProps & { readonly children: ReactNode }) {
  return (
    <fieldset {...props} className={classNames('app-group', className)} data-inline={isInline}>
      {label !== undefined && <legend>{label}</legend>}
      {children}
    </fieldset>
  );
}

interface RadioGroupFieldProps<Id>
  extends FieldGroupProps,
    Pick<ChoiceInputProps, 'name' | 'size' | 'autoFocus'> {
  readonly options: readonly { readonly id: Id; readonly label: ReactNode }[];
  /** Without a value, the group keeps its own selection, which starts with the first option. */
  readonly value?: Id;
  readonly onChange?: (id: NoInfer<Id>) => void;
}

export function RadioGroupField<Id extends string | number>(props: RadioGroupFieldProps<Id>) {
  const generatedName = useId();
  const { options, value, onChange, name = generatedName, size, autoFocus, ...group } = props;
  return (
    <FieldGroup {...group}>
      {options.map(({ id, label }, index) => (
        <ChoiceField
          key={id}
          type="radio"
          name={name}
          value={id}
          size={size}
          autoFocus={autoFocus && index === 0}
          {...(value === undefined ? { defaultChecked: index === 0 } : { checked: id === value })}
          onChange={() => onChange?.(id)}
        >
          {label}
        </ChoiceField>
      ))}
    </FieldGroup>
  );
}
