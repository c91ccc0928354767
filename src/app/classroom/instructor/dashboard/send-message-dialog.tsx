import { useTranslation } from 'react-i18next';
import { MAX_TEXT_LENGTH } from '#classroom';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { ModalForm } from '../../../shell/controls/dialog.tsx';
import { InputField } from '../../../shell/controls/field.tsx';

/** Prompts for a message to send to the selected desks or the whole class. */
export function SendMessageDialog(props: {
  readonly recipientLabel: string;
  /** The error from the last attempt to send. */
  readonly problem: ApiError | null;
  readonly onSend: (text: string) => void;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('class');
  return (
    <ModalForm
      title={t('say.title')}
      submitLabel={t('say.send')}
      onSubmit={(form) => props.onSend(String(form.get('text')))}
      onClose={props.onClose}
    >
      <p className="class-quiet">{props.recipientLabel}</p>
      <InputField label={t('say.text')} name="text" required maxLength={MAX_TEXT_LENGTH} autoComplete="off" />
      <ApiErrorNotice problem={props.problem} />
    </ModalForm>
  );
}
