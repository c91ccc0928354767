import { useTranslation } from 'react-i18next';
import { ActionButton } from '../../shell/controls/button.tsx';

/** A suggested action and a button that performs it. */
export function SuggestedAction({
  label,
  isCompleted = false,
  onRun,
}: {
  readonly label: string;
  readonly isCompleted?: boolean;
  readonly onRun: () => void;
}) {
  const { t } = useTranslation('practice');
  return (
    <li>
      <span>
        {label}
        {isCompleted && (
          <strong className="try-completed">
            {' '}
            <span aria-hidden="true">✓ </span>
            {t('try.completed')}
          </strong>
        )}
      </span>
      <ActionButton size="small" aria-label={`${t('try.do')}: ${label}`} onPress={onRun}>
        {t('try.do')}
      </ActionButton>
    </li>
  );
}
