import { useTranslation } from 'react-i18next';
import { ActionButton } from '../../shell/controls/button.tsx';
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
          <ActionButton kind="primary" onPress={props.onResume}>
            {t('conflict.goOn', { running: currentSeed })}
          </ActionButton>
          <ActionButton onPress={props.onStartNew}>
            {t('conflict.startNew', { wanted: requestedSeed })}
          </ActionButton>
        </>
      }
    >
      <p>{t('conflict.body', { running: currentSeed, wanted: requestedSeed })}</p>
    </NoticePage>
  );
}
