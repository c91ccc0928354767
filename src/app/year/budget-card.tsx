import { useTranslation } from 'react-i18next';
import {
  getYearScores,
  listBudgetEntries,
  listYearLapses,
  WINDOW_WEIGHT,
  type World,
  YEAR_MS,
} from '#domain';
import { formatPercent } from '#i18n';
import { RiskList } from '../play/room/risks/risk-list.tsx';
import { SectionCard } from '../shell/controls/card.tsx';
import { formatMinutes } from '../shell/design-scores-text.ts';
import { BudgetMeter } from './budget-meter.tsx';
import { describeReaction } from './customer-reaction.ts';
import type { StoryLine } from './story-text.ts';
import { describeLapse } from './year-text.ts';

/** Shows the downtime budget, the customer's reaction, and whatever else limits the medal. */
export function BudgetCard({
  world,
  lines,
}: {
  readonly world: World;
  readonly lines: readonly StoryLine[];
}) {
  const { t } = useTranslation('year');
  const scores = getYearScores(world);
  const fullMinutes = listBudgetEntries(world).reduce((sum, entry) => sum + entry.fullMinutes, 0);
  const isYearEnd = world.now >= YEAR_MS;
  // Money and weaknesses count only as they are at the end of the year.
  const lapses = listYearLapses(world).filter(
    ({ kind }) => isYearEnd || (kind !== 'overspending' && kind !== 'weakness'),
  );
  return (
    <SectionCard className="debrief-card year-stack" title={t('budget.title')}>
      <BudgetMeter scores={scores} now={world.now} />
      {fullMinutes > scores.downtimeMinutes + 0.1 && (
        <p className="year-note">
          {t('budget.full', { minutes: formatMinutes(fullMinutes), share: formatPercent(WINDOW_WEIGHT, 0) })}
        </p>
      )}
      <p>
        <strong>{t('reaction.speaker')}</strong>{' '}
        {t('reaction.quote', { text: describeReaction(world, lines) })}
      </p>
      {lapses.length > 0 && <h3>{t('lapse.title')}</h3>}
      {lapses.length > 0 && (
        <RiskList lines={lapses.map((lapse) => ({ tone: 'warning', text: describeLapse(lapse) }))} />
      )}
    </SectionCard>
  );
}
