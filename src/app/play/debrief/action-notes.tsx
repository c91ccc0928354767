import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { describeCommand } from '#content';
import type { DowntimeCauseRow, ScoreReport } from '#domain';
import { formatNumber, translate } from '#i18n';
import { findClosedLogGap, findFutileMove, findVersionMismatch, sumLoss } from '#session';
import type { CounterfactualSearchState } from '../../game/history/use-replays.ts';
import { USER_MS_PER_MINUTE } from '../../shell/user-minutes.ts';
import { formatSimulatedClock } from '../room/clock-text.ts';
import { listProcessNotes } from './process-notes.ts';
import { useRequiredDowntime } from './required-downtime.ts';
import type { JudgedRun } from './verdict-text.ts';
import './case-cards.css';

export const formatMinutes = (value: number) => formatNumber(value, value < 10 ? 1 : 0);

/** Accounts for the trainee's actions that are not findings: required outages, lapses and needless changes. */
export function ActionNotes(props: {
  readonly run: JudgedRun;
  readonly search: CounterfactualSearchState;
  /** Whether a finding names one of the trainee's actions. */
  readonly blamesAction: boolean;
}) {
  const { t } = useTranslation('debrief');
  const { session, world, report } = props.run;
  const analysis = props.search.kind === 'found' ? props.search : null;
  const required = useRequiredDowntime(session, report);
  const requiredMinutes = sumLoss(required) / USER_MS_PER_MINUTE;
  const gap = useMemo(() => findClosedLogGap(session), [session]);
  return (
    <>
      {analysis?.isSearchCutShort === false && !props.blamesAction && (
        <NoMistakes world={world} report={report} required={required} />
      )}
      {report.dataLoss && report.outcome !== 'running' && <p>{t('mistakes.lostMail')}</p>}
      {requiredMinutes > 0 && (
        <p>{t('mistakes.requiredDismount', { minutes: formatMinutes(requiredMinutes) })}</p>
      )}
      {listProcessNotes(world).map((note) => (
        <p key={note}>{note}</p>
      ))}
      {gap && (
        <p>
          {t('mistakes.unprotected', { subject: gap.subject, time: formatSimulatedClock(world, gap.at) })}
        </p>
      )}
      {analysis !== null && analysis.needlessChanges.length > 0 && (
        <>
          <h3>{t('mistakes.needless')}</h3>
          <ul className="case-steps">
            {analysis.needlessChanges.map(({ together = [], ...first }) => (
              <li key={`${first.at} ${JSON.stringify(first.command)}`}>
                {[first, ...together].map(({ command }) => describeCommand(command, translate)).join('; ')}
              </li>
            ))}
          </ul>
        </>
      )}
    </>
  );
}

const isOverPar = ({ lostUserMs, floorUserMs }: ScoreReport): boolean =>
  lostUserMs > (floorUserMs ?? 0) + USER_MS_PER_MINUTE;

/** Accounts for the downtime of a run in which no action could simply have been left out. */
function NoMistakes({
  world,
  report,
  required,
}: Pick<JudgedRun, 'world' | 'report'> & { readonly required: readonly DowntimeCauseRow[] }) {
  const { t } = useTranslation('debrief');
  const own = report.causes
    .filter((row) => row.kind === 'ownAction' && !required.includes(row))
    .reduce((sum, { userMs, incidentUserMs = 0 }) => sum + userMs - incidentUserMs, 0);
  if (report.dataLoss && report.outcome !== 'running') return null;
  if (report.lostUserMs === 0) return <p>{t('ledger.none')}</p>;
  // The process notes explain these lapses, and an all-clear would contradict them.
  const hasLapse = (findFutileMove(world) ?? findVersionMismatch(world)) !== undefined;
  const hasAvoidable = sumLoss(report.assessment?.downtime?.avoidable ?? []) >= USER_MS_PER_MINUTE;
  // An outage that began as the run ended has cost nothing yet.
  const isOwnOutageOpen = Object.values(world.ledger.open).some(({ kind }) => kind === 'ownAction');
  if (own === 0 && isOwnOutageOpen && required.length === 0) return <p>{t('mistakes.ownAtEnd')}</p>;
  if (own === 0) return hasLapse || hasAvoidable ? null : <p>{t('mistakes.none')}</p>;
  const key = (report.assessment === undefined ? isOverPar(report) : hasAvoidable)
    ? 'mistakes.ownOverPar'
    : 'mistakes.ownWithinPar';
  return <p>{t(key, { minutes: formatMinutes(own / USER_MS_PER_MINUTE) })}</p>;
}
