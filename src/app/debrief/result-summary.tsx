import { useTranslation } from 'react-i18next';
import type { ScoreReport } from '#domain';
import { formatDuration, formatNumber, formatPercent } from '#i18n';
import { MedalBadge } from '../shell/medal-badge.tsx';
import { USER_MS_PER_MINUTE } from '../shell/user-minutes.ts';

/** Shows the medal and the run's figures. `unfixed` names the required causes that ruled out gold. */
export function ResultSummary({
  report,
  unfixed,
}: {
  readonly report: ScoreReport;
  readonly unfixed: readonly string[];
}) {
  const { t } = useTranslation(['debrief', 'incident']);
  const lost = formatNumber(report.lostUserMs / USER_MS_PER_MINUTE, 1);
  const sla = report.slaBand === 0 ? 'slaMet' : 'slaMissed';
  const isClosedCase = report.outcome === 'won' && report.unfixedCauses !== undefined;
  return (
    <section className="app-card debrief-card debrief-result" aria-labelledby="result-title">
      <div className="debrief-medal">
        <h2 id="result-title">{t('debrief:result')}</h2>
        <MedalBadge medal={report.medal} size="large" />
        {isClosedCase && unfixed.length > 0 && (
          <p>{t('debrief:medal.unfixed', { count: unfixed.length, causes: unfixed.join(', ') })}</p>
        )}
        <p className="app-text">{medalText(report, t)}</p>
      </div>
      <dl className="debrief-figures">
        <Statistic label={t('debrief:figure.lost')} value={lost} />
        {isClosedCase && (
          <Statistic
            label={t('debrief:figure.diagnosis')}
            value={t(`incident:grade.${report.diagnosis?.grade ?? 'none'}`)}
          />
        )}
        {report.realTime === true && (
          <Statistic label={t('debrief:figure.mode')} value={t('debrief:figure.realTime')} />
        )}
        <Statistic
          label={t('debrief:figure.availability')}
          value={report.served ? formatPercent(report.availability, 3) : '–'}
          note={t(report.served ? `debrief:note.${sla}` : 'debrief:note.notServed')}
        />
        <Statistic
          label={t('debrief:figure.atRisk')}
          value={formatDuration(report.timeAtRiskMs)}
          note={t('debrief:note.atRisk')}
        />
        {report.served && <MailboxData report={report} />}
        <Statistic label={t('debrief:figure.duration')} value={formatDuration(report.endedAtMs)} />
        <Statistic label={t('debrief:figure.seed')} value={String(report.seed)} />
        {report.takenBack !== undefined && (
          <Statistic
            label={t('debrief:figure.takenBack')}
            value={formatNumber(report.takenBack)}
            note={t('debrief:note.takenBack')}
          />
        )}
      </dl>
    </section>
  );
}

/** Mail that is missing, as it is during dial tone, can be recovered until the run ends. */
function MailboxData({ report: { dataLoss, outcome } }: { readonly report: ScoreReport }) {
  const { t } = useTranslation('debrief');
  const label = t('figure.data');
  if (dataLoss && outcome === 'running')
    return <Statistic label={label} value={t('data.incomplete')} note={t('note.incomplete')} />;
  return <Statistic label={label} value={t(dataLoss ? 'data.lost' : 'data.kept')} />;
}

function medalText(
  report: ScoreReport,
  t: ReturnType<typeof useTranslation<['debrief', 'incident']>>['t'],
): string {
  if (report.outcome === 'running') return t('debrief:medal.running');
  if (report.outcome === 'lost') return t('debrief:medal.lost');
  if (report.floorUserMs === null) return t('debrief:medal.noFloor');
  if (report.dataLoss) return t('debrief:medal.dataLoss');
  const over = (report.lostUserMs - report.floorUserMs) / USER_MS_PER_MINUTE;
  // A difference that rounds to 0.0 counts as meeting par.
  const result = t(over < 0.05 ? 'debrief:medal.metPar' : 'debrief:medal.overPar', {
    floor: formatNumber(report.floorUserMs / USER_MS_PER_MINUTE, 1),
    over: formatNumber(over, 1),
  });
  return `${result} ${t('debrief:medal.aboutPar')}`;
}

export function Statistic(props: { readonly label: string; readonly value: string; readonly note?: string }) {
  const { label, value } = props;
  return (
    <div className="debrief-figure">
      <dt>{label}</dt>
      <dd>{value}</dd>
      {props.note !== undefined && <dd className="debrief-note">{props.note}</dd>}
    </div>
  );
}
