import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClassSnapshot } from '#api';
import {
  compareDowntime,
  type DeskOverview,
  getRunSeed,
  hasOwnDesigns,
  type YearEvent,
  type YearProgress,
} from '#classroom';
import { t as translate } from '#i18n';
import { Card } from '../../../shell/controls/card.tsx';
import { formatDollars, formatMinutes } from '../../../shell/design-scores-text.ts';
import { MedalBadge } from '../../../shell/medal-badge.tsx';
import { BudgetMeter } from '../../../year/budget-meter.tsx';
import type { StoryLine } from '../../../year/story-text.ts';
import { YearTimeline } from '../../../year/year-timeline.tsx';
import { formatYearStage } from '../results/year-results.ts';
import { findSubmittedScore } from './class-designs.ts';
import '../../../year/year.css';
import './class-years.css';

interface ClassYearsProps {
  readonly snapshot: ClassSnapshot;
  readonly isRanked?: boolean;
  readonly showsMedals?: boolean;
  readonly nameOf: (desk: DeskOverview, index: number) => string;
  /** Returns a link that follows a trainee's figures. */
  readonly renderLink?: (desk: DeskOverview, name: string) => ReactNode;
}

const legend = ['alarm', 'good', 'neutral'] as const;

function toStoryLine({ kind, at, minutes }: YearEvent, index: number): StoryLine {
  const isPlanned = kind === 'change' || kind === 'ownWork';
  const tone = isPlanned ? 'neutral' : minutes > 0 ? 'alarm' : 'good';
  const cost =
    minutes > 0 ? ` (${translate('class:years.minutes', { minutes: formatMinutes(minutes) })})` : '';
  const title = translate(`class:years.legend.${tone}`) + cost;
  // A row has space for marks on only one side of the months.
  return { id: String(index), kind, at, noticedAt: at, minutes, title, notes: [], tone, isPlanned: false };
}

const pointsOf = (desk: DeskOverview): number => findSubmittedScore(desk)?.points ?? -1;

const compareDesks = (a: DeskOverview, b: DeskOverview): number =>
  pointsOf(b) - pointsOf(a) || compareDowntime(a.row, b.row);

/** Draws the current year of each trainee on a shared axis of months, with its downtime against the target. */
export function ClassYears({
  snapshot,
  isRanked = false,
  showsMedals = true,
  nameOf,
  renderLink,
}: ClassYearsProps) {
  const { t } = useTranslation('class');
  const { desks } = snapshot;
  const rows = (isRanked ? desks.toSorted(compareDesks) : desks).flatMap((desk) => {
    const { row, doubt } = desk;
    const name = nameOf(desk, desks.indexOf(desk));
    return doubt === null && row?.year !== undefined ? { desk, row, year: row.year, name } : [];
  });
  const verifying = desks.filter(({ row, isVerifying }) => row === null && isVerifying).length;
  return (
    <Card as="section" className="class-years year-page" aria-label={t('years.title')}>
      <div className="class-years-key">
        <ul className="class-years-legend">
          {legend.map((tone) => (
            <li key={tone} data-tone={tone}>
              {t(`years.legend.${tone}`)}
            </li>
          ))}
        </ul>
        <p className="class-quiet">{t('years.heightHint')}</p>
      </div>
      <div className="class-years-axis" aria-hidden="true">
        <YearTimeline lines={[]} now={0} targetMinutes={1} />
      </div>
      <ul>
        {rows.map(({ desk, row, year, name }) => {
          const medal = showsMedals ? (findSubmittedScore(desk)?.medal ?? 'none') : 'none';
          return (
            <li key={desk.id} className="class-year" data-running={row.outcome === 'running'}>
              <div>
                <strong>{name}</strong>
                <small>{listNotes(snapshot, desk, year).join(' · ')}</small>
              </div>
              <YearTimeline
                lines={year.events.map(toStoryLine)}
                now={row.now}
                targetMinutes={year.targetMinutes}
              />
              <BudgetMeter scores={year} now={row.now} />
              <div className="class-year-result">
                {medal === 'none' ? <span>{formatYearStage(row)}</span> : <MedalBadge medal={medal} />}
                {renderLink?.(desk, name)}
              </div>
            </li>
          );
        })}
      </ul>
      <p role="status" className="class-quiet">
        {verifying > 0 ? t('years.verifying', { total: verifying }) : rows.length === 0 && t('years.none')}
      </p>
    </Card>
  );
}

/** Lists the circumstances in which a year differs from the others. */
function listNotes({ class: { settings } }: ClassSnapshot, desk: DeskOverview, year: YearProgress) {
  const hasOtherSeed = settings.seeds === 'same' && desk.seed !== getRunSeed(desk.seed, settings);
  const notes = [
    hasOwnDesigns(settings) && translate('class:years.savings', { money: formatDollars(year.savings) }),
    year.isRelaxed && translate('class:years.relaxed'),
    hasOtherSeed && translate('class:years.otherSeed'),
  ];
  return notes.filter((note) => note !== false);
}
