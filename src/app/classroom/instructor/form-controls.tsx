import { type ComponentProps, type FormEvent, type ReactNode, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { MAX_DISPLAY_NAME_LENGTH } from '#classroom';
import type { Result } from '#kernel';
import { ApiErrorNotice } from '../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../platform/api/api-request.ts';
import { ModalDialog } from '../../shell/confirm-dialog.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import '../trainee/course.css';

/** An input with its label and an optional hint. */
export function Field({
  label,
  hint,
  ...input
}: { readonly label: string; readonly hint?: string } & ComponentProps<'input'>) {
  const id = useId();
  return (
    <div className="form-field">
      <label htmlFor={id}>{label}</label>
      <input id={id} aria-describedby={hint && `${id}-hint`} {...input} />
      {hint !== undefined && (
        <p id={`${id}-hint`} className="class-quiet">
          {hint}
        </p>
      )}
    </div>
  );
}

/** A check box or, with `type="radio"`, an option button. */
export function Choice({ children, ...input }: ComponentProps<'input'>) {
  return (
    <label className="class-choice">
      <input type="checkbox" {...input} /> <span className="choice-text">{children}</span>
    </label>
  );
}

/** Returns a form field's text, or undefined if it is empty. */
export const readText = (form: FormData, name: string): string | undefined =>
  String(form.get(name) ?? '') || undefined;

export function readNumber(form: FormData, name: string): number | undefined {
  const text = readText(form, name);
  return text === undefined ? undefined : Number(text);
}

/** A dialog with a form. It closes when `onSubmit` succeeds, and otherwise shows the error. */
export function FormDialog(props: {
  readonly title: string;
  readonly submit: string;
  readonly isWide?: boolean;
  readonly isIncomplete?: boolean;
  readonly children: ReactNode;
  readonly onSubmit: (form: FormData) => Promise<Result<unknown, ApiError>>;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('app');
  const [problem, setProblem] = useState<ApiError | null>(null);
  const [isBusy, setBusy] = useState(false);
  const submit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    if (isBusy) return;
    setBusy(true);
    const response = await props.onSubmit(new FormData(event.currentTarget));
    setBusy(false);
    if (response.ok) props.onClose();
    else setProblem(response.error);
  };
  return (
    <ModalDialog title={props.title} onClose={props.onClose} {...(props.isWide ? { size: 'wide' } : {})}>
      <form className="class-form" onSubmit={(event) => void submit(event)}>
        {props.children}
        <ApiErrorNotice problem={problem} />
        <div className="app-row app-dialog-actions">
          <ActionButton onPress={props.onClose}>{t('shell.cancel')}</ActionButton>
          <ActionButton type="submit" kind="primary" isDisabled={props.isIncomplete || isBusy}>
            {props.submit}
          </ActionButton>
        </div>
      </form>
    </ModalDialog>
  );
}

/** A required field for the name of a class, quiz or account. */
export const NameField = (props: ComponentProps<typeof Field>) => (
  <Field required pattern=".*\S.*" maxLength={MAX_DISPLAY_NAME_LENGTH} {...props} />
);
