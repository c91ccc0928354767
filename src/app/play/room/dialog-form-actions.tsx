import { useTranslation } from 'react-i18next';
import { ActionButton } from '../../shell/controls/button.tsx';

/** The Cancel and submit buttons at the end of a form in a dialog. */
export function DialogFormActions(props: {
  readonly submitLabel: string;
  readonly isDisabled?: boolean;
  readonly onCancel: () => void;
}) {
  const { t } = useTranslation('app');
  return (
    <div className="app-row app-dialog-actions">
      <ActionButton onPress={props.onCancel}>{t('shell.cancel')}</ActionButton>
      <ActionButton type="submit" kind="primary" isDisabled={props.isDisabled}>
        {props.submitLabel}
      </ActionButton>
    </div>
  );
}
