import { type ReactNode, useState } from 'react';
import { MAX_DISPLAY_NAME_LENGTH } from '#classroom';
import type { Result } from '#kernel';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { DialogBody, ModalForm, type ModalFormProps } from '../../../shell/controls/dialog.tsx';
import { InputField, type InputFieldProps } from '../../../shell/controls/field.tsx';
import '../../trainee/course.css';

/** The server's response, or null if the user canceled before the request was sent. */
export type FormOutcome = Result<unknown, ApiError> | null;

interface ApiFormDialogProps extends Omit<ModalFormProps, 'className'> {
  readonly onSubmit: (form: FormData) => Promise<FormOutcome>;
  /** Content that stays in view above the buttons while the rest scrolls. */
  readonly footer?: ReactNode;
}

/** A form that sends a request. It closes if the request succeeds, and otherwise shows the error. */
export function ApiFormDialog({
  onSubmit,
  isSubmitDisabled,
  children,
  footer,
  ...props
}: ApiFormDialogProps) {
  const [problem, setProblem] = useState<ApiError | null>(null);
  const [isBusy, setBusy] = useState(false);
  const submit = async (form: FormData) => {
    setBusy(true);
    const response = await onSubmit(form);
    setBusy(false);
    if (response?.ok) props.onClose();
    else setProblem(response?.error ?? null);
  };
  return (
    <ModalForm
      {...props}
      className="class-form"
      isSubmitDisabled={isSubmitDisabled || isBusy}
      onSubmit={submit}
    >
      <DialogBody>{children}</DialogBody>
      {footer}
      <ApiErrorNotice problem={problem} />
    </ModalForm>
  );
}

/** A required field for the name of a class, quiz or account. */
export const NameField = (props: InputFieldProps) => (
  <InputField required pattern=".*\S.*" maxLength={MAX_DISPLAY_NAME_LENGTH} {...props} />
);
