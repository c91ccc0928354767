import { useTranslation } from 'react-i18next';
import { getYearScores, type World } from '#domain';
import { SectionCard } from '../shell/controls/card.tsx';
import { BudgetMeter } from './budget-meter.tsx';
import { describeReaction } from './customer-reaction.ts';
import type { StoryLine } from './story-text.ts';

/** Shows the downtime budget and the customer's reaction. */
export function BudgetCard({
  world,
  lines,
}: {
  readonly world: World;
  readonly lines: readonly StoryLine[];
}) {
  const { t } = useTranslation('year');
  return (
    <SectionCard className="debrief-card year-stack" title={t('budget.title')}>
      <BudgetMeter scores={getYearScores(world)} now={world.now} />
      <p>
        <strong>{t('reaction.speaker')}</strong>{' '}
        {t('reaction.quote', { text: describeReaction(world, lines) })}
      </p>
    </SectionCard>
  );
}
