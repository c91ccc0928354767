import { useTranslation } from 'react-i18next';
import type { ScoreReport } from '#domain';
import { formatDuration } from '#i18n';
import { earnsMark, listMarkObstacles, type Session } from '#session';
import { getEffortStore } from '../../game/run-stores.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { SectionCard } from '../../shell/controls/card.tsx';
import { formatUserMinutes } from './verdict-text.ts';

/** Says whether a run on the trainee's own earned the mark, and compares it with their previous best. */
export function OwnRunCard({ session, report }: { readonly session: Session; readonly report: ScoreReport }) {
  const { t } = useTranslation('debrief');
  const effort = useStore(getEffortStore(session));
  const best = effort?.ownBest;
  const bestUserMs = best?.userMs ?? effort?.guidedUserMs ?? null;
  const formatSeconds = (seconds: number) => formatDuration(seconds * 1000);
  return (
    <SectionCard
      className="debrief-card debrief-own"
      title={t(earnsMark(report) ? 'own.marked' : 'own.unmarked')}
    >
      {listMarkObstacles(report).map((obstacle) => (
        <p key={obstacle}>{t(`own.obstacle.${obstacle}`)}</p>
      ))}
      {report.onYourOwn?.includes('pause') && <p>{t('own.paused')}</p>}
      {effort !== null && report.outcome === 'won' && (
        <>
          {report.served && (
            <p>
              {t('own.downtime', { downtime: formatUserMinutes(report.lostUserMs) })}{' '}
              {bestUserMs !== null &&
                t(best ? 'own.best' : 'own.guidedBest', { best: formatUserMinutes(bestUserMs) })}
            </p>
          )}
          <p>
            {t('own.time', { time: formatSeconds(effort.seconds) })}{' '}
            {best ? t('own.best', { best: formatSeconds(best.seconds) }) : t('own.firstTime')}
          </p>
        </>
      )}
    </SectionCard>
  );
}
