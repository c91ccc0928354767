import { useTranslation } from 'react-i18next';
import { YEAR_MS } from '#domain';
import { formatCalendarDate } from '#i18n';
import { CodeText } from '../shell/code-text.tsx';
import { formatMinutes } from '../shell/design-scores-text.ts';
import { ToneIcon } from '../shell/tone.tsx';
import type { StoryLine } from './story-text.ts';
import { formatDay, toYearDate } from './year-text.ts';

const toPercent = (at: number): string => `${(100 * at) / YEAR_MS}%`;

/** A stem has its full height if its outage used this share of the budget. */
const TALLEST_SHARE = 0.5;

/** Two labels that are closer than this would overlap, so only the longer outage has one. */
const LABEL_GAPS_MS = { full: YEAR_MS / 30, half: YEAR_MS / 14 };

const hasLabel = (
  line: Pick<StoryLine, 'id' | 'at' | 'minutes'>,
  row: readonly StoryLine[],
  gapMs: number,
): boolean =>
  line.minutes >= 1 &&
  row.filter(({ at }) => Math.abs(at - line.at) < gapMs).toSorted((a, b) => b.minutes - a.minutes)[0]?.id ===
    line.id;

function listMonths(): readonly { readonly name: string; readonly at: number }[] {
  const start = toYearDate(0);
  return Array.from({ length: 12 }, (_, month) => {
    const first = new Date(Date.UTC(start.getUTCFullYear(), month, 1, start.getUTCHours()));
    return { name: formatCalendarDate(first, { month: 'short' }), at: first.getTime() - start.getTime() };
  });
}

/** Draws the year's events along its months. The height of a stem shows the downtime. */
export function YearTimeline(props: {
  readonly lines: readonly StoryLine[];
  readonly now: number;
  readonly targetMinutes: number;
  /** The share of the page that the timeline spans. */
  readonly width?: keyof typeof LABEL_GAPS_MS;
}) {
  const { t } = useTranslation('year');
  const { lines, now, targetMinutes, width = 'full' } = props;
  const drawMarks = (isPlanned: boolean) => (
    <div className="year-marks" data-planned={isPlanned}>
      {lines
        .filter((line) => line.isPlanned === isPlanned)
        .map(({ id, at, tone, title, minutes }, _index, row) => (
          <span
            key={id}
            className="year-mark"
            data-tone={tone}
            title={`${formatDay(at)}: ${title}`}
            style={{
              left: toPercent(at),
              height: `${35 + 65 * Math.min(1, minutes / targetMinutes / TALLEST_SHARE)}%`,
            }}
          >
            {hasLabel({ id, at, minutes }, row, LABEL_GAPS_MS[width]) && (
              <span>{formatMinutes(minutes < 10 ? minutes : Math.round(minutes))}</span>
            )}
          </span>
        ))}
    </div>
  );
  return (
    <div className="year-timeline" role="img" aria-label={t('story.picture')}>
      {drawMarks(false)}
      <div className="year-months">
        <div className="year-elapsed" style={{ width: toPercent(now) }} />
        {listMonths().map(({ name, at }) => (
          <span key={at} style={{ left: toPercent(at) }}>
            {name}
          </span>
        ))}
      </div>
      {drawMarks(true)}
    </div>
  );
}

export function StoryList({ lines }: { readonly lines: readonly StoryLine[] }) {
  const { t } = useTranslation('year');
  return (
    <ol className="year-story">
      {lines.map(({ id, at, tone, title, minutes, notes }) => (
        <li key={id} data-tone={tone}>
          <span className="year-story-day">{formatDay(at)}</span>
          <span className="year-story-icon">
            <ToneIcon tone={tone} />
          </span>
          <div>
            {title}
            {minutes > 0 && (
              <>
                {' '}
                · <strong>{t('story.minutes', { minutes: formatMinutes(minutes) })}</strong>
              </>
            )}
            {notes.length > 0 && (
              <p className="year-note">
                <CodeText text={notes.join(' ')} />
              </p>
            )}
          </div>
        </li>
      ))}
    </ol>
  );
}
