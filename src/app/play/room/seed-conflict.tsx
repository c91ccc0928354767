import { useTranslation } from 'react-i18next';
import { NoticePage } from '../../shell/notice-page.tsx';

/** Asks whether to resume or start over when a link's seed differs from that of the run in progress. */
export function SeedConflictPrompt(props: {
  readonly currentSeed: number;
  readonly requestedSeed: number;
  readonly onResume: () => void;
  readonly onStartNew: () => void;
}) {
  const { t } = useTranslation('app');
  const { currentSeed, requestedSeed } = props;
  return (
    <NoticePage
      tone="warning"
      title={t('conflict.title')}
      actions={
        <>
          <button type="button" className="app-button" data-kind="primary" onClick={props.onResume}>
            {t('conflict.goOn', { running: currentSeed })}
          </button>
          <button type="button" className="app-button" onClick={props.onStartNew}>
            {t('conflict.startNew', { wanted: requestedSeed })}
          </button>
        </>
      }
    >
      <p>{t('conflict.body', { running: currentSeed, wanted: requestedSeed })}</p>
    </NoticePage>
  );
}
