import { useTranslation } from 'react-i18next';
import { findOutsideFailureEnd, getYear, getYearScores, QUARTER_MS, type World } from '#domain';
import { formatDuration } from '#i18n';
import { hours, minutes } from '#kernel';
import type { Game } from '../game/game.ts';
import { usePace, useThrottledWorld } from '../game/use-frame.ts';
import { usePagerMessages } from '../play/room/use-pager-messages.ts';
import { ActionButton } from '../shell/controls/button.tsx';
import { BudgetMeter } from './budget-meter.tsx';
import { formatDay } from './year-text.ts';

const WAITS_MS = [minutes(30), hours(4), hours(24)];
const SHORTEST_WAIT_MS = minutes(5);

/** One click must not cost the year, so a wait is no longer than the outage has already lasted. */
function getWaitMs({ now, ledger }: World): number {
  const lastedMs = now - Math.min(...Object.values(ledger.open).map(({ began }) => began));
  return WAITS_MS.findLast((waitMs) => waitMs <= lastedMs) ?? SHORTEST_WAIT_MS;
}

/** During an outage, a skip is short unless there is nothing to do but wait. */
function getSkip(world: World) {
  const { now } = world;
  if (Object.keys(world.ledger.open).length === 0)
    return { label: 'quiet', ms: getYear(world).quarter * QUARTER_MS - now } as const;
  const endsAt = findOutsideFailureEnd(world);
  return endsAt === undefined
    ? ({ label: 'briefly', ms: getWaitMs(world) } as const)
    : ({ label: 'outside', ms: endsAt - now } as const);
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
          {t(`goal.skip.${isSkipping ? 'stop' : skip.label}`, { duration: formatDuration(skip.ms) })}
        </ActionButton>
      )}
      <p className="year-latest">{latest && t('goal.latest', { title: latest.title })}</p>
    </section>
  );
}
