import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { JobOf, World } from '#domain';
import { formatDuration } from '#i18n';
import { ProgressBar } from '#ui';

/** Shows the progress or the result of Recover Mailbox Data. */
export function MergeReport({ job, world }: { job: JobOf<'mergeMailboxes'>; world: World }): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const { state, startedAt, endsAt, payload } = job;
  const isRunning = state === 'running';
  return (
    <div className="k-stack">
      {state === 'failed' ? null : (
        <ProgressBar
          label={t('mailboxes.progress')}
          value={isRunning ? Math.min(1, (world.now - startedAt) / (endsAt - startedAt)) : 1}
        />
      )}
      <p role="status">{t(`merge.state.${state}`, { store: payload.store })}</p>
      {isRunning ? (
        <>
          <p>{t('mailboxes.remaining', { time: formatDuration(Math.max(0, endsAt - world.now)) })}</p>
          <p className="k-note">{t('merge.note')}</p>
        </>
      ) : null}
    </div>
  );
}
