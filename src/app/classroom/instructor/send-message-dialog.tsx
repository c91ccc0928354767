import { type FormEvent, useId } from 'react';
import { useTranslation } from 'react-i18next';
import { MAX_TEXT_LENGTH } from '#classroom';
import { t as anyText } from '#i18n';
import { ApiErrorNotice } from '../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../platform/api/api-request.ts';
import { ModalDialog } from '../../shell/confirm-dialog.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';

/** Prompts for a message to send to the selected desks or the whole class. */
export function SendMessageDialog(props: {
  readonly recipientLabel: string;
  /** The error from the last attempt to send. */
  readonly problem: ApiError | null;
  readonly onSend: (text: string) => void;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('class');
  const id = useId();
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    props.onSend(String(new FormData(event.currentTarget).get('text')));
  };
  return (
    <ModalDialog title={t('say.title')} onClose={props.onClose}>
      <form className="class-form" onSubmit={submit}>
        <p className="class-quiet">{props.recipientLabel}</p>
        <label htmlFor={id}>{t('say.text')}</label>
        {/* biome-ignore lint/a11y/noAutofocus: this is the dialog's only field */}
        <input id={id} name="text" required maxLength={MAX_TEXT_LENGTH} autoComplete="off" autoFocus />
        <ApiErrorNotice problem={props.problem} />
        <div className="app-row app-dialog-actions">
          <ActionButton onPress={props.onClose}>{anyText('app:shell.cancel')}</ActionButton>
          <ActionButton type="submit" kind="primary">
            {t('say.send')}
          </ActionButton>
        </div>
      </form>
    </ModalDialog>
  );
}
