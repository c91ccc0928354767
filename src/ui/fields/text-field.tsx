import { type ReactNode, type RefObject, useEffect, useRef } from 'react';
import { TextField as AriaTextField, Input, TextArea } from 'react-aria-components';
import { FieldLabel } from './field-label.tsx';
import { FieldMessages } from './field-messages.tsx';
import { type FieldProps, getFieldClassName, toAriaFieldProps } from './field-props.ts';

export interface TextFieldProps extends FieldProps {
  readonly value: string;
  readonly onChange?: (value: string) => void;
  readonly maxLength?: number;
  readonly placeholder?: string;
  /** A value above 1 creates a multiline field, in which Enter inserts a line break. */
  readonly rows?: number;
  /** Uses a monospace font, for paths and commands. */
  readonly isMono?: boolean;
}

/** A single-line or multiline text field. */
export function TextField(props: TextFieldProps): ReactNode {
  return <TextInput {...props} type="text" />;
}

export function PasswordField(props: Omit<TextFieldProps, 'rows' | 'isMono'>): ReactNode {
  return <TextInput {...props} type="password" />;
}

function TextInput(props: TextFieldProps & { type: 'text' | 'password' }): ReactNode {
  const { rows = 1 } = props;
  const input = useRef<HTMLInputElement>(null);
  useSelectOnMount(input, props.shouldFocus === true);
  const className = props.isMono ? 'c-input is-mono' : 'c-input';
  return (
    <AriaTextField
      {...toAriaFieldProps(props)}
      className={getFieldClassName(props, 'text-field')}
      value={props.value}
      type={props.type}
      isReadOnly={props.isReadOnly ?? false}
      autoFocus={props.shouldFocus ?? false}
      autoComplete="off"
      {...(props.onChange ? { onChange: props.onChange } : {})}
      {...(props.maxLength === undefined ? {} : { maxLength: props.maxLength })}
    >
      <FieldLabel text={props.label} />
      {rows > 1 ? (
        <TextArea className={className} rows={rows} placeholder={props.placeholder ?? ''} />
      ) : (
        <Input
          ref={input}
          className={className}
          placeholder={props.placeholder ?? ''}
          spellCheck={false}
          {...(props.shouldFocus === true ? { 'data-autofocus': true } : {})}
        />
      )}
      <FieldMessages description={props.description} error={props.error} />
    </AriaTextField>
  );
}

/** Selects the text of an autofocused field so that typing replaces it. */
function useSelectOnMount(input: RefObject<HTMLInputElement | null>, shouldFocus: boolean): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs only on mount
  useEffect(() => {
    if (shouldFocus && input.current === document.activeElement) input.current?.select();
  }, []);
}
