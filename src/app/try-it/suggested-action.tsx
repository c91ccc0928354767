import { useTranslation } from 'react-i18next';

/** A suggested action and a button that performs it. */
export function SuggestedAction({
  label: words,
  onRun: onDo,
}: {
  readonly label: string;
  readonly onRun: () => void;
}) {
  const { t } = useTranslation('practice');
  return (
    <li>
      <span>{words}</span>
      <button
        type="button"
        className="app-button"
        data-size="small"
        aria-label={`${t('try.do')}: ${words}`}
        onClick={onDo}
      >
        {t('try.do')}
      </button>
    </li>
  );
}
