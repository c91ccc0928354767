import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { describeCommand, describeDomainEvent, downtimeKindMessageKey } from '#content';
import type { Cause, DowntimeCauseRow, ScoreReport, World } from '#domain';
import { faultIdStartedBy } from '#domain/selectors';
import { formatDuration, formatNumber, translate } from '#i18n';
import {
  findManualRecoveries,
  findVersionMismatch,
  listExposedCauses,
  type Session,
  sumLoss,
} from '#session';
import { USER_MS_PER_MINUTE } from '../../shell/user-minutes.ts';
import { formatSimulatedClock } from '../room/clock-text.ts';
import { formatCauseName } from './case-cards.tsx';
import { useRequiredDowntime } from './required-downtime.ts';

const USER_MS_PER_SECOND = 1000;

/** Breaks down the downtime by cause. The user-seconds column is unrounded, so it adds up exactly. */
export function DowntimeCauseTable(props: {
  readonly session: Session;
  readonly world: World;
  readonly report: ScoreReport;
}) {
  const { t } = useTranslation('debrief');
  const { session, world, report } = props;
  const { categoryOf, detailOf } = useRowLabels(session, world, report);
  if (report.causes.length === 0) return <p>{t('ledger.none')}</p>;
  const sum = sumLoss(report.causes);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable regions must be keyboard focusable
    <section className="ledger-scroll" tabIndex={0} aria-label={t('ledger.title')}>
      <table className="ledger">
        <thead>
          <tr>
            <th scope="col">{t('ledger.kind')}</th>
            <th scope="col">{t('ledger.cause')}</th>
            <th scope="col">{t('ledger.when')}</th>
            <th scope="col" className="ledger-number">
              {t('ledger.minutes')}
            </th>
            <th scope="col" className="ledger-number ledger-seconds">
              {t('ledger.seconds')}
            </th>
          </tr>
        </thead>
        <tbody>
          {report.causes.map((line) => (
            <tr key={`${line.fromMs}.${line.toMs}.${line.kind}`}>
              <th scope="row">{categoryOf(line)}</th>
              <td>
                <RowCause row={line} session={session} world={world} />
                {detailOf(line) !== null && <div className="debrief-when">{detailOf(line)}</div>}
              </td>
              <td className="ledger-time">
                <span>
                  {formatSimulatedClock(world, line.fromMs)} – {formatSimulatedClock(world, line.toMs)}
                </span>{' '}
                <span>{formatDuration(line.toMs - line.fromMs)}</span>
              </td>
              <td className="ledger-number">{formatNumber(line.userMs / USER_MS_PER_MINUTE, 1)}</td>
              <td className="ledger-number ledger-seconds">
                {formatNumber(line.userMs / USER_MS_PER_SECOND, 3)}
              </td>
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row" colSpan={3}>
              {sum === report.lostUserMs ? t('ledger.sumExact') : t('ledger.sum')}
            </th>
            <td className="ledger-number">{formatNumber(sum / USER_MS_PER_MINUTE, 1)}</td>
            <td className="ledger-number ledger-seconds">{formatNumber(sum / USER_MS_PER_SECOND, 3)}</td>
          </tr>
        </tfoot>
      </table>
    </section>
  );
}

/** Labels each row with its category and with anything besides the cause that shaped the period. */
function useRowLabels(session: Session, world: World, report: ScoreReport) {
  const { t } = useTranslation('debrief');
  const required = useRequiredDowntime(session, report);
  const manual = useMemo(() => findManualRecoveries(session, report.causes), [session, report]);
  const mismatch = useMemo(() => findVersionMismatch(world), [world]);
  const categoryOf = (row: DowntimeCauseRow): string => {
    if (required.includes(row)) return t('ledger.required');
    return manual.has(row) ? t('ledger.manual') : translate(downtimeKindMessageKey(row.kind), {});
  };
  const detailOf = (row: DowntimeCauseRow): string | null => {
    const command = manual.get(row)?.command;
    if (command !== undefined) return t('ledger.yourAction', { action: describeCommand(command, translate) });
    if (row.incidentUserMs !== undefined)
      return t('ledger.alreadyAffected', {
        minutes: formatNumber(row.incidentUserMs / USER_MS_PER_MINUTE, 1),
      });
    if (mismatch === undefined || row.cause.kind !== 'fault') return null;
    const isProlonged = row.cause.fault === mismatch.fault && row.toMs > mismatch.at;
    return isProlonged ? t('ledger.versionMismatch', { node: mismatch.node }) : null;
  };
  return { categoryOf, detailOf };
}

/** Names the root causes behind a period, and otherwise the event that began the outage. */
function RowCause(props: {
  readonly row: DowntimeCauseRow;
  readonly session: Session;
  readonly world: World;
}) {
  const { t } = useTranslation('debrief');
  const event = describeCause(props.row.cause, props.session, props.world);
  const exposed = listExposedCauses(props.session, props.row);
  if (exposed.length === 0) return event;
  return (
    <>
      {exposed.map((cause) => (
        <div key={cause.id}>{formatCauseName(cause)}</div>
      ))}
      <div className="debrief-when">{t('ledger.exposedBy', { event })}</div>
    </>
  );
}

/** Describes the fault or trainee command that caused an outage. */
function describeCause(cause: Cause, session: Session, world: World): string {
  if (cause.kind === 'start') return translate('debrief:ledger.fromStart', {});
  if (cause.kind === 'fault') {
    const faultEvent = world.events.find((event) => faultIdStartedBy(event) === cause.fault);
    if (faultEvent === undefined) return cause.fault;
    return faultEvent.at < 0
      ? translate('debrief:ledger.fromStart', {})
      : describeDomainEvent(faultEvent, translate);
  }
  const entry = session.log().find((envelope) => envelope.seq === cause.seq);
  return entry === undefined ? String(cause.seq) : describeCommand(entry.command, translate);
}
