import { err, ok } from '#kernel';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { InputField, type InputFieldProps } from '../../../shell/controls/field.tsx';
import { ApiFormDialog } from '../controls/form-controls.tsx';

export const MINUTES_INPUT = { type: 'number', min: 0, max: 600 } as const;

/** Prompts for one value and sends it. If the request fails, the dialog stays open and shows the error. */
export function RequestDialog(props: {
  readonly title: string;
  readonly label: string;
  readonly hint: string;
  readonly confirm: string;
  readonly input: Partial<InputFieldProps>;
  readonly onSend: (value: string) => Promise<ApiError | null>;
  readonly onClose: () => void;
}) {
  const send = async (form: FormData) => {
    const error = await props.onSend(String(form.get('value')));
    return error === null ? ok(null) : err(error);
  };
  return (
    <ApiFormDialog title={props.title} submitLabel={props.confirm} onSubmit={send} onClose={props.onClose}>
      <InputField
        label={props.label}
        hint={props.hint}
        name="value"
        required
        autoComplete="off"
        {...props.input}
      />
    </ApiFormDialog>
  );
}
