import type { ComponentProps, ReactNode } from 'react';
import { useField } from 'react-aria';
import { classNames } from '#ui';
import { type Option, SelectInput, type SelectInputProps, TextArea, TextInput } from './input.tsx';
import './field.css';

interface FieldProps {
  readonly label: ReactNode;
  readonly hint?: ReactNode;
  /** Marks the field as invalid. Pass an empty list while it is valid, so that later errors are announced. */
  readonly errors?: readonly string[] | undefined;
  /** Puts the label beside the control instead of above it. */
  readonly isInline?: boolean;
  /** The ID of the control. */
  readonly id?: string | undefined;
  /** The class of the element around the label and the control. */
  readonly className?: string | undefined;
}

/** Returns the attributes that link a control to its label, hint and errors, and a function to render them. */
function useFieldLayout<Props extends FieldProps & { readonly 'aria-describedby'?: string | undefined }>({
  label,
  hint,
  errors,
  isInline,
  id,
  className,
  'aria-describedby': describedBy,
  ...control
}: Props) {
  const isInvalid = errors !== undefined && errors.length > 0;
  const { labelProps, fieldProps, descriptionProps } = useField({
    label,
    description: hint,
    ...(id && { id }),
  });
  const errorId = `${fieldProps.id}-error`;
  // Screen readers should read an error before the hint.
  const descriptionIds = [isInvalid && errorId, fieldProps['aria-describedby'], describedBy].filter(Boolean);
  const controlProps = {
    'aria-invalid': isInvalid || undefined,
    ...control,
    ...fieldProps,
    'aria-describedby': descriptionIds.join(' ') || undefined,
  };
  const layOut = (input: ReactNode) => (
    <div className={classNames('app-field', className)} data-inline={isInline}>
      {/* biome-ignore lint/a11y/noLabelWithoutControl: `labelProps` includes `htmlFor` */}
      <label {...labelProps}>{label}</label>
      {input}
      {errors !== undefined && <FieldErrors id={errorId} messages={errors} />}
      {hint !== undefined && (
        <p {...descriptionProps} className="app-hint">
          {hint}
        </p>
      )}
    </div>
  );
  return { controlProps, layOut };
}

export type InputFieldProps = FieldProps & ComponentProps<typeof TextInput>;

/** A labeled input for text or, depending on `type`, a number, date or file. */
export function InputField(props: InputFieldProps) {
  const { controlProps, layOut } = useFieldLayout(props);
  return layOut(<TextInput {...controlProps} />);
}

export function TextAreaField(props: FieldProps & ComponentProps<typeof TextArea>) {
  const { controlProps, layOut } = useFieldLayout(props);
  return layOut(<TextArea {...controlProps} />);
}

export function SelectField<Id extends Option['id']>(props: FieldProps & SelectInputProps<Id>) {
  const { controlProps, layOut } = useFieldLayout(props);
  return layOut(<SelectInput {...controlProps} />);
}

/** A live region for the errors of a field or a group of fields. */
export function FieldErrors(props: { readonly id?: string; readonly messages: readonly string[] }) {
  return (
    <div className="app-field-errors" id={props.id} aria-live="polite">
      {props.messages.map((message) => (
        <p key={message}>{message}</p>
      ))}
    </div>
  );
}
