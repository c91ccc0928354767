import type { InputHTMLAttributes } from 'react';
import { err, ok } from '#kernel';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { Field, FormDialog } from '../form-controls.tsx';

export const MINUTES_INPUT = { type: 'number', min: 0, max: 600 } as const;

/** Prompts for one value and sends it. If the request fails, the dialog stays open and shows the error. */
export function RequestDialog(props: {
  readonly title: string;
  readonly label: string;
  readonly hint: string;
  readonly confirm: string;
  readonly input: InputHTMLAttributes<HTMLInputElement>;
  readonly onSend: (value: string) => Promise<ApiError | null>;
  readonly onClose: () => void;
}) {
  const send = async (form: FormData) => {
    const error = await props.onSend(String(form.get('value')));
    return error === null ? ok(null) : err(error);
  };
  return (
    <FormDialog title={props.title} submit={props.confirm} onSubmit={send} onClose={props.onClose}>
      <Field
        label={props.label}
        hint={props.hint}
        name="value"
        required
        autoComplete="off"
        {...props.input}
      />
    </FormDialog>
  );
}
