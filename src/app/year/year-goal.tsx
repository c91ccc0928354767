import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { getYear, getYearScores, QUARTER_MS } from '#domain';
import { hours } from '#kernel';
import type { Game } from '../game/game.ts';
import { findOutdatedMessages } from '../game/pager/outdated-messages.ts';
import { useThrottledWorld } from '../game/use-frame.ts';
import { usePagerMessages } from '../play/room/use-pager-messages.ts';
import { ActionButton } from '../shell/controls/button.tsx';
import { BudgetMeter } from './budget-meter.tsx';
import { formatDay } from './year-text.ts';

/** Shows the date and the downtime budget. */
export function YearGoal({ game, onReview }: { readonly game: Game; readonly onReview: () => void }) {
  const { t } = useTranslation('year');
  const { session } = game;
  const world = useThrottledWorld(session);
  const { quarter, isInReview } = getYear(world);
  const messages = usePagerMessages(world, session);
  const outdated = useMemo(() => findOutdatedMessages(messages, world), [messages, world]);
  const latest = messages.findLast((message) => !outdated.has(message));
  const daysLeft = Math.ceil((quarter * QUARTER_MS - world.now) / hours(24));
  return (
    <section className="goal year-goal" aria-label={t('title')}>
      <p className="goal-title">{t('goal.date', { quarter, day: formatDay(world.now) })}</p>
      <p className="goal-count">{t('goal.daysLeft', { count: daysLeft })}</p>
      <BudgetMeter scores={getYearScores(world)} now={world.now} />
      {isInReview && (
        <ActionButton kind="primary" size="small" onPress={onReview}>
          {t('goal.toReview')}
        </ActionButton>
      )}
      <p className="year-latest">{latest && t('goal.latest', { title: latest.title })}</p>
    </section>
  );
}
