import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { localizeEventParams } from '#content';
import type { JobOf, StoreBackup, World } from '#domain';
import { formatLogGeneration, getBackupState } from '#domain/selectors';
import { formatDuration, formatNumber, translate } from '#i18n';
import { Icon } from '#ui';
import { PropertyList } from '../shared/property-list.tsx';
import { formatMedia, formatTimestamp } from './backup-formats.ts';
import { getRestoreResult, type RestoreResult } from './store-jobs.ts';

function Outcome({ isOk, children }: { isOk: boolean; children: string }): ReactNode {
  return (
    <p className="bk-outcome bk-heading" role="status">
      <Icon name={isOk ? 'ok' : 'event-error'} />
      {children}
    </p>
  );
}

interface BackupReportProps {
  readonly world: World;
  readonly server: string;
  readonly backup: StoreBackup;
}

/** Log file names contain the generation in hexadecimal (D-2). */
const formatGeneration = (log: number): string => `${log} (${formatLogGeneration(log)})`;

/** The report on a finished backup. It lists the stores that were not saved first, each with the reason. */
export function BackupReport({ world, server, backup }: BackupReportProps): ReactNode {
  const { t } = useTranslation('consoles-backup');
  const { t: tValue } = useTranslation('values');
  const { startedAt, endedAt = world.now } = backup;
  const state = getBackupState(backup);
  const stores = backup.stores.toSorted(
    (a, b) => Number(a.problem === undefined) - Number(b.problem === undefined),
  );
  return (
    <div className="k-stack">
      <Outcome isOk={state === 'completed'}>{t(`report.state.${state}`)}</Outcome>
      <PropertyList
        className="bk-facts"
        entries={[
          [t('column.server'), server],
          [t('column.type'), t(`type.${backup.backupType}`)],
          [t('restore.media'), formatMedia(t, backup.media)],
          [t('column.computer'), backup.node],
          [t('column.started'), formatTimestamp(world, startedAt)],
          [t('column.duration'), formatDuration(endedAt - startedAt)],
        ]}
      />
      <ul className="bk-report k-paper c-sunken" aria-label={t('column.stores')}>
        {stores.map(({ storageGroup, store, problem }) => (
          <li className="bk-outcome" key={`${storageGroup}/${store}`}>
            <Icon name={problem === undefined ? 'ok' : 'event-error'} />
            <div>
              <p className="bk-heading">{`${storageGroup}\\${store}`}</p>
              <p>
                {problem === undefined
                  ? t('report.saved')
                  : t('report.problem', {
                      reason: tValue(`backupProblem.${problem}`),
                      remedy: t(`report.remedy.${problem}`),
                    })}
              </p>
            </div>
          </li>
        ))}
      </ul>
    </div>
  );
}

/** The report on a finished restore, which states where the database went and whether logs were replayed. */
export function RestoreReport({ world, job }: { world: World; job: JobOf<'restoreStore'> }): ReactNode {
  const { t } = useTranslation('consoles-backup');
  const { server, storageGroup, store, folder } = job.payload;
  const result = getRestoreResult(world, job);
  const { failure, path, replayedLogs } = result;
  const replay =
    replayedLogs === undefined
      ? t('result.notReplayed')
      : t('result.replayed', { count: replayedLogs, logs: formatNumber(replayedLogs) });
  return (
    <div className="k-stack">
      <Outcome isOk={failure === undefined}>
        {t(failure === undefined ? 'result.done' : 'result.failed')}
      </Outcome>
      <PropertyList
        className="bk-facts"
        entries={[
          [t('result.target'), `${server}\\${storageGroup}\\${store}`],
          ...(path === undefined ? [] : [[t('result.path'), path] as const]),
          [t('result.replay'), replay],
          [t('result.stateLabel'), t(`result.state.${path === undefined ? 'deleted' : result.state}`)],
        ]}
      />
      <RestoreAdvice result={result} folder={folder} />
    </div>
  );
}

function RestoreAdvice({ result, folder }: { result: RestoreResult; folder: string }): ReactNode {
  const { t } = useTranslation('consoles-backup');
  const { failure, gap, isRestored } = result;
  const isPending = isRestored && result.state === 'awaitingRecovery';
  return (
    <>
      {failure === undefined || gap !== undefined ? null : (
        <p>{t('result.interrupted', { reason: localizeEventParams(failure, translate).reason })}</p>
      )}
      {gap === undefined ? null : (
        <p>
          {t('result.gap', { first: formatGeneration(gap.first), last: formatGeneration(gap.last), folder })}
        </p>
      )}
      {isPending && gap === undefined ? <p>{t('result.pending', { folder })}</p> : null}
      {isRestored && result.isInRecoveryGroup ? <p>{t('result.recoveryGroup')}</p> : null}
    </>
  );
}
