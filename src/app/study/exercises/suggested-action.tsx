import { useTranslation } from 'react-i18next';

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
      <button
        type="button"
        className="app-button"
        data-size="small"
        aria-label={`${t('try.do')}: ${label}`}
        onClick={onRun}
      >
        {t('try.do')}
      </button>
    </li>
  );
}
