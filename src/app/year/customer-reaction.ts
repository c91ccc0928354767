import { getYearScores, listYearLapses, QUARTER_MS, type World } from '#domain';
import { t } from '#i18n';
import { formatMinutes } from '../shell/design-scores-text.ts';
import { getBudgetTone } from './budget-meter.tsx';
import { NOTICED_MINUTES, type StoryLine } from './story-text.ts';
import { formatDay } from './year-text.ts';

/** Returns the customer's comment on the last quarter, or on the whole year once it is over. */
export function describeReaction(world: World, lines: readonly StoryLine[]): string {
  const scores = getYearScores(world);
  const isOver = world.goal.outcome !== 'running';
  if (!isOver && world.now < QUARTER_MS) return t('year:reaction.welcome', { target: scores.targetMinutes });
  const [worst] = lines
    .filter(({ at, minutes }) => minutes >= NOTICED_MINUTES && (isOver || at >= world.now - QUARTER_MS))
    .toSorted((a, b) => b.minutes - a.minutes);
  const memory =
    worst === undefined
      ? t('year:reaction.quiet')
      : t('year:reaction.outage', {
          minutes: formatMinutes(Math.round(worst.minutes)),
          day: formatDay(worst.at),
        });
  const tone = getBudgetTone(scores, world.now);
  const verdict = isOver
    ? scores.metTarget
      ? listYearLapses(world).length === 0
        ? 'met'
        : 'metWithLapses'
      : 'missed'
    : tone === 'good'
      ? 'onTrack'
      : tone === 'warning'
        ? 'ahead'
        : 'spent';
  return `${memory} ${t(`year:reaction.${verdict}`)}`;
}
