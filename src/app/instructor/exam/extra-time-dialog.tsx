import { type FormEvent, useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { CandidateRow } from '#exam';
import { ModalDialog } from '../../shell/confirm-dialog.tsx';

/** Prompts for a candidate's extra time in minutes. */
export function ExtraTimeDialog(props: {
  readonly candidate: CandidateRow;
  readonly onGrant: (minutes: number) => void;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('class');
  const id = useId();
  const { candidate: one, onGrant: onGive, onClose } = props;
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    onGive(Number(new FormData(event.currentTarget).get('minutes')));
  };
  return (
    <ModalDialog title={t('exam.extraTitle', { name: one.name })} onClose={onClose}>
      <form className="class-form" onSubmit={submit}>
        <label htmlFor={id}>{t('exam.extraMinutes')}</label>
        <input
          id={id}
          name="minutes"
          type="number"
          min={0}
          max={600}
          required
          defaultValue={one.now.extraMinutes || 15}
          // biome-ignore lint/a11y/noAutofocus: this is the dialog's only field
          autoFocus
        />
        <button type="submit" className="app-button" data-kind="primary">
          {t('exam.giveExtra')}
        </button>
      </form>
    </ModalDialog>
  );
}
