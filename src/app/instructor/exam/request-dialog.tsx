import { type FormEvent, type InputHTMLAttributes, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { ApiErrorNotice } from '../../api/api-error-notice.tsx';
import type { ApiError } from '../../api/api-request.ts';
import { ModalDialog } from '../../shell/confirm-dialog.tsx';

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
  const { t } = useTranslation(['exam-session', 'app']);
  const id = useId();
  const [isSending, setSending] = useState(false);
  const [problem, setProblem] = useState<ApiError | null>(null);
  const submit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    if (isSending) return;
    setSending(true);
    const error = await props.onSend(String(new FormData(event.currentTarget).get('value')));
    setSending(false);
    setProblem(error);
    if (error === null) props.onClose();
  };
  return (
    <ModalDialog title={props.title} onClose={props.onClose}>
      <form className="class-form" onSubmit={(event) => void submit(event)}>
        <label htmlFor={id}>{props.label}</label>
        <input
          id={id}
          name="value"
          required
          autoComplete="off"
          aria-describedby={`${id}-hint`}
          {...props.input}
        />
        <p className="class-quiet" id={`${id}-hint`}>
          {props.hint}
        </p>
        {problem?.code === 'examEnded' ? (
          <p className="app-notice" data-kind="error" role="alert">
            {t('extra.ended')}
          </p>
        ) : (
          <ApiErrorNotice problem={problem} />
        )}
        <div className="app-row app-dialog-actions">
          <button type="button" className="app-button" onClick={props.onClose}>
            {t('app:shell.cancel')}
          </button>
          <button type="submit" className="app-button" data-kind="primary" aria-disabled={isSending}>
            {props.confirm}
          </button>
        </div>
      </form>
    </ModalDialog>
  );
}
