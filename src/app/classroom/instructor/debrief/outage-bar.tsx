import { useTranslation } from 'react-i18next';
import { formatNumber } from '#i18n';
import { formatElapsedTime } from '../dashboard/elapsed-time.ts';
import type { SeatRunSummary } from '../data/seat-runs.ts';
import './class-timeline.css';

/** Draws a run's outages on the shared time axis. */
export function OutageBar({
  run,
  endMs,
  name,
}: {
  readonly run: SeatRunSummary;
  readonly endMs: number;
  readonly name: string;
}) {
  const { t } = useTranslation('class');
  const part = (value: number) => `${(100 * value) / endMs}%`;
  const list = run.outages.map(({ fromMs, toMs, users }) =>
    t('debrief.outage', {
      from: formatElapsedTime(fromMs),
      to: formatElapsedTime(toMs),
      users: formatNumber(users),
    }),
  );
  return (
    <div
      className="class-bar"
      role="img"
      aria-label={t('debrief.outages', { name, list: list.join('; ') || t('debrief.noOutage') })}
    >
      <span className="class-bar-run" style={{ inlineSize: part(run.endMs) }} />
      {run.outages.map(({ fromMs, toMs }) => (
        <span
          key={`${fromMs}-${toMs}`}
          className="class-bar-outage"
          style={{ insetInlineStart: part(fromMs), inlineSize: `max(3px, ${part(toMs - fromMs)})` }}
        />
      ))}
    </div>
  );
}
