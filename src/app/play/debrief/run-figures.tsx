import { useTranslation } from 'react-i18next';
import type { ScoreReport, World } from '#domain';
import { isShift, listFileServers } from '#domain/selectors';
import { formatDuration, formatNumber, formatPercent } from '#i18n';
import { SectionCard } from '../../shell/controls/card.tsx';
import { USER_MS_PER_MINUTE } from '../../shell/user-minutes.ts';

interface Props {
  readonly report: ScoreReport;
  readonly world: World;
}

/** Shows the run's figures and explains par. */
export function RunFigures({ report, world }: Props) {
  const { t } = useTranslation(['debrief', 'incident']);
  const formatMinutes = (userMs: number) => formatNumber(userMs / USER_MS_PER_MINUTE, 1);
  const isClosedCase = report.outcome === 'won' && report.unfixedCauses !== undefined;
  const { floorUserMs, assessment } = report;
  const testsUserMs = assessment?.downtime?.testsUserMs ?? 0;
  const parNote = (assessment?.downtime?.avoidable.length ?? 0) > 0 ? 'parAfterAvoidable' : 'par';
  return (
    <SectionCard className="debrief-card" title={t('debrief:result')}>
      <dl className="debrief-figures">
        <Statistic label={t('debrief:figure.lost')} value={formatMinutes(report.lostUserMs)} />
        {floorUserMs !== null && (
          <Statistic
            label={t('debrief:figure.par')}
            value={formatMinutes(floorUserMs)}
            {...(assessment === undefined ? {} : { note: t(`debrief:note.${parNote}`) })}
          />
        )}
        {testsUserMs > 0 && (
          <Statistic label={t('debrief:figure.tests')} value={formatMinutes(testsUserMs)} />
        )}
        {isClosedCase && (
          <Statistic
            label={t('debrief:figure.diagnosis')}
            value={t(`incident:grade.${report.diagnosis?.grade ?? 'none'}`)}
          />
        )}
        {(report.realTime === true || (isShift(world.goal) && !report.onYourOwn)) && (
          <Statistic
            label={t('debrief:figure.mode')}
            value={t(report.realTime ? 'debrief:figure.realTime' : 'debrief:figure.relaxed')}
          />
        )}
        <Statistic
          label={t('debrief:figure.availability')}
          value={report.served ? formatPercent(report.availability, 3) : '–'}
          note={t(report.served ? 'debrief:note.availability' : 'debrief:note.notServed')}
        />
        <Statistic
          label={t('debrief:figure.atRisk')}
          value={formatDuration(report.timeAtRiskMs)}
          note={t('debrief:note.atRisk')}
        />
        {report.served && listFileServers(world).length === 0 && (
          <MailboxData report={report} world={world} />
        )}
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
    </SectionCard>
  );
}

/** Mail that is missing, as it is during dial tone, can be recovered until the run ends. */
function MailboxData({ report: { dataLoss, outcome }, world }: Props) {
  const { t } = useTranslation('debrief');
  const label = t('figure.data');
  if (dataLoss && outcome === 'running')
    return <Statistic label={label} value={t('data.incomplete')} note={t('note.incomplete')} />;
  const hasSkippedItems = world.events.some(({ type, data }) => type === 'mailboxes.moved' && data.items > 0);
  return (
    <Statistic
      label={label}
      value={t(dataLoss ? 'data.lost' : 'data.kept')}
      {...(hasSkippedItems && { note: t('note.skippedItems') })}
    />
  );
}

/** Lists each objective with the time at which it was met. */
export function ObjectivesCard(props: {
  readonly report: ScoreReport;
  readonly titleOf: (objective: string) => string;
  readonly lang: string | undefined;
}) {
  const { t } = useTranslation('debrief');
  const { objectives, assessment } = props.report;
  const isUndone = (id: string) => assessment?.undoneObjectives.includes(id) === true;
  return (
    <SectionCard className="debrief-card" title={t('objectives.title')}>
      <ol className="debrief-objectives">
        {objectives.map(({ id, metAtMs, isBlocked }) => (
          <li key={id} data-met={metAtMs !== null && !isUndone(id)}>
            <span lang={props.lang}>{props.titleOf(id)}</span>
            <span className="debrief-when">
              {metAtMs === null
                ? t(isBlocked === true ? 'objectives.blocked' : 'objectives.open')
                : t(isUndone(id) ? 'objectives.undone' : 'objectives.met', {
                    duration: formatDuration(metAtMs),
                  })}
            </span>
          </li>
        ))}
      </ol>
    </SectionCard>
  );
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
