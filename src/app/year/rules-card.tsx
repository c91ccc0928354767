import { useTranslation } from 'react-i18next';
import { getRepairDays, WINDOW_WEIGHT, type YearPlan } from '#domain';
import { formatPercent } from '#i18n';
import { SectionCard } from '../shell/controls/card.tsx';
import { formatDollars } from '../shell/design-scores-text.ts';

/** Explains how a year is played and scored. */
export function RulesCard({ plan }: { readonly plan: YearPlan }) {
  const { t } = useTranslation('year');
  const values = {
    minutes: plan.targetMinutes,
    money: formatDollars(plan.quarterlyBudget),
    days: getRepairDays(plan),
    hours: plan.deliveryHours ?? 0,
    backupDays: plan.backupDays ?? 0,
    weight: plan.finale?.weight ?? 1,
    share: formatPercent(WINDOW_WEIGHT, 0),
  };
  const keys = [
    'goal',
    plan.quarters ? 'plannedEvents' : 'events',
    'carryOver',
    'money',
    plan.deliveryHours && 'delivery',
    'window',
    plan.finale && 'finale',
    'clock',
    'medals',
    plan.backupDays && 'backups',
  ] as const;
  return (
    <SectionCard className="debrief-card" title={t('rules.title')}>
      <ul className="year-rules">
        {keys
          .filter((key) => typeof key === 'string')
          .map((key) => (
            <li key={key}>{t(`rules.${key}`, values)}</li>
          ))}
      </ul>
    </SectionCard>
  );
}
