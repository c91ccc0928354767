import { useTranslation } from 'react-i18next';
import {
  awardDowntimeMedal,
  FINALE,
  getYear,
  getYearScores,
  listBudgetEntries,
  WINDOW_WEIGHT,
  type World,
} from '#domain';
import { formatPercent } from '#i18n';
import { listYearFindings } from '#session';
import { RiskList } from '../play/room/risks/risk-list.tsx';
import { SectionCard } from '../shell/controls/card.tsx';
import { formatMinutes } from '../shell/design-scores-text.ts';
import { BudgetMeter } from './budget-meter.tsx';
import { formatDay, formatYearFinding } from './year-text.ts';

/** Shows the downtime budget, and whatever else limits the medal. */
export function BudgetCard({ world }: { readonly world: World }) {
  const { t } = useTranslation('year');
  const scores = getYearScores(world);
  const fullMinutes = listBudgetEntries(world).reduce((sum, entry) => sum + entry.fullMinutes, 0);
  const { finale } = getYear(world).rules;
  const medal = awardDowntimeMedal(world);
  const reasons = [
    ...(medal === 'gold' ? [] : [t(`lapse.downtime.${medal}`)]),
    ...listYearFindings(world).map(formatYearFinding),
  ];
  return (
    <SectionCard className="debrief-card year-stack" title={t('budget.title')}>
      <BudgetMeter scores={scores} now={world.now} />
      {fullMinutes > scores.downtimeMinutes + 0.1 && (
        <p className="year-note">
          {t('budget.full', { minutes: formatMinutes(fullMinutes), share: formatPercent(WINDOW_WEIGHT, 0) })}
        </p>
      )}
      {finale !== undefined && listBudgetEntries(world).some((one) => one.minutes > one.fullMinutes) && (
        <p className="year-note">
          {t('budget.finale', { day: formatDay(FINALE.from), weight: finale.weight })}
        </p>
      )}
      {reasons.length > 0 && <h3>{t('lapse.title')}</h3>}
      {reasons.length > 0 && <RiskList lines={reasons.map((text) => ({ tone: 'warning', text }))} />}
    </SectionCard>
  );
}
