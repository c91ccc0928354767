import { useTranslation } from 'react-i18next';
import { REPAIR_DAYS, WINDOW_WEIGHT, type YearPlan } from '#domain';
import { formatPercent } from '#i18n';
import { SectionCard } from '../shell/controls/card.tsx';
import { formatDollars } from '../shell/design-scores-text.ts';

/** Explains how a year is played and scored. */
export function RulesCard({ plan }: { readonly plan: YearPlan }) {
  const { t } = useTranslation('year');
  const values = {
    minutes: plan.targetMinutes,
    money: formatDollars(plan.quarterlyBudget),
    days: REPAIR_DAYS,
    share: formatPercent(WINDOW_WEIGHT, 0),
  };
  return (
    <SectionCard className="debrief-card" title={t('rules.title')}>
      <ul className="year-rules">
        {(['goal', 'events', 'carryOver', 'money', 'window', 'clock', 'medals'] as const).map((key) => (
          <li key={key}>{t(`rules.${key}`, values)}</li>
        ))}
      </ul>
    </SectionCard>
  );
}
