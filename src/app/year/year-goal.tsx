import { useTranslation } from 'react-i18next';
import { findOutsideFailureEnd, getYear, getYearScores, QUARTER_MS, type World } from '#domain';
import { hours, minutes } from '#kernel';
import type { Game } from '../game/game.ts';
import { usePace, useThrottledWorld } from '../game/use-frame.ts';
import { usePagerMessages } from '../play/room/use-pager-messages.ts';
import { ActionButton } from '../shell/controls/button.tsx';
import { BudgetMeter } from './budget-meter.tsx';
import { formatDay } from './year-text.ts';

const shortestWait = { label: 'fiveMinutes', ms: minutes(5) } as const;
const longerWaits = [
  { label: 'halfHour', ms: minutes(30) },
  { label: 'fourHours', ms: hours(4) },
  { label: 'day', ms: hours(24) },
] as const;

/** One click must not cost the year, so a wait is no longer than the outage has already lasted. */
function getWait({ now, ledger }: World) {
  const lastedMs = now - Math.min(...Object.values(ledger.open).map(({ began }) => began));
  return longerWaits.findLast(({ ms }) => ms <= lastedMs) ?? shortestWait;
}

/** During an outage, a skip is short unless there is nothing to do but wait. */
function getSkip(world: World) {
  const { now } = world;
  if (Object.keys(world.ledger.open).length === 0)
    return { label: 'quiet', ms: getYear(world).quarter * QUARTER_MS - now } as const;
  const endsAt = findOutsideFailureEnd(world);
  return endsAt === undefined ? getWait(world) : ({ label: 'outside', ms: endsAt - now } as const);
}

/** Shows the date and the downtime budget, and skips the quiet time. */
export function YearGoal({ game, onReview }: { readonly game: Game; readonly onReview: () => void }) {
  const { t } = useTranslation('year');
  const { pacer, session } = game;
  const world = useThrottledWorld(session);
  const isSkipping = usePace(pacer) === 'nextEvent';
  const { quarter, isInReview } = getYear(world);
  const skip = getSkip(world);
  const latest = usePagerMessages(world, session.level).at(-1);
  const daysLeft = Math.ceil((quarter * QUARTER_MS - world.now) / hours(24));
  return (
    <section className="goal year-goal" aria-label={t('title')}>
      <p className="goal-title">{t('goal.date', { quarter, day: formatDay(world.now) })}</p>
      <p className="goal-count">{t('goal.daysLeft', { count: daysLeft })}</p>
      <BudgetMeter scores={getYearScores(world)} now={world.now} />
      {isInReview ? (
        <ActionButton kind="primary" size="small" onPress={onReview}>
          {t('goal.toReview')}
        </ActionButton>
      ) : (
        <ActionButton
          kind={skip.label === 'quiet' ? 'primary' : undefined}
          size="small"
          onPress={() => (isSkipping ? pacer.setPace('paused') : pacer.setPace('nextEvent', skip.ms))}
        >
          {t(`goal.skip.${isSkipping ? 'stop' : skip.label}`)}
        </ActionButton>
      )}
      <p className="year-latest">{latest && t('goal.latest', { title: latest.title })}</p>
    </section>
  );
}
