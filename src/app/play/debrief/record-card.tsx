import { useTranslation } from 'react-i18next';
import type { ScoreReport } from '#domain';
import { formatDuration } from '#i18n';
import { getTimedResult, type Session, type TimedResult } from '#session';
import { getLevelProgress } from '../../platform/progress/progress.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { SectionCard } from '../../shell/controls/card.tsx';

const formatTimes = ({ seconds, expertSeconds }: TimedResult) => ({
  time: formatDuration(seconds * 1000),
  expert: formatDuration(expertSeconds * 1000),
});

/** Compares the resolution time of a real-time run with the expert time and the trainee's personal record. */
export function RecordCard(props: {
  readonly session: Session;
  readonly report: ScoreReport;
  /** Whether the progress in this browser belongs to the run's trainee and level. */
  readonly showsRecord: boolean;
}) {
  const { t } = useTranslation('debrief');
  const { bestTime } = getLevelProgress(useStore(useServices().progress), props.session.level.id);
  const result = getTimedResult(props.session, props.report);
  const record = props.showsRecord ? bestTime : undefined;
  const isRecord = result?.seconds === record?.seconds && result?.expertSeconds === record?.expertSeconds;
  return (
    <SectionCard
      className="debrief-card debrief-record"
      title={result === null ? t('record.title') : t('record.resolved', formatTimes(result))}
    >
      <p>
        {result === null
          ? t('record.notEligible')
          : t(
              result.seconds < result.expertSeconds ? 'record.beatsExpert' : 'record.expert',
              formatTimes(result),
            )}
      </p>
      {record !== undefined && (
        <p>{isRecord ? <strong>{t('record.isRecord')}</strong> : t('record.best', formatTimes(record))}</p>
      )}
    </SectionCard>
  );
}
