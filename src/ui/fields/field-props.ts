/** Props shared by all form fields. */
export interface FieldProps {
  /** The visible label, which is also the accessible name. */
  readonly label: string;
  /** Help text shown below the field. */
  readonly description?: string | undefined;
  /** A validation message. Setting it marks the field as invalid. */
  readonly error?: string | undefined;
  readonly isDisabled?: boolean;
  readonly isReadOnly?: boolean;
  readonly isRequired?: boolean;
  /**
   * Where the label goes: above the field (the default), to its left, or `hidden` for screen readers only.
   */
  readonly labelPlacement?: 'top' | 'side' | 'hidden';
  readonly shouldFocus?: boolean;
}

/** Converts {@link FieldProps} to the corresponding React Aria props. */
export function toAriaFieldProps(props: FieldProps) {
  return {
    isDisabled: props.isDisabled ?? false,
    isRequired: props.isRequired ?? false,
    isInvalid: props.error !== undefined,
    validationBehavior: 'aria' as const,
  };
}

/** Returns the CSS classes for a field's type and label placement. */
export function getFieldClassName(props: FieldProps, kind: string): string {
  return `c-field c-${kind} is-label-${props.labelPlacement ?? 'top'}`;
}
