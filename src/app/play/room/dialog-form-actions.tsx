import { useTranslation } from 'react-i18next';

/** The Cancel and submit buttons at the end of a form in a dialog. */
export function DialogFormActions(props: {
  readonly submitLabel: string;
  readonly isDisabled?: boolean;
  readonly onCancel: () => void;
}) {
  const { t } = useTranslation('app');
  return (
    <div className="app-row app-dialog-actions">
      <button type="button" className="app-button" onClick={props.onCancel}>
        {t('shell.cancel')}
      </button>
      <button type="submit" className="app-button" data-kind="primary" aria-disabled={props.isDisabled}>
        {props.submitLabel}
      </button>
    </div>
  );
}
