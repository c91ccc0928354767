import { useTranslation } from 'react-i18next';
import { QUARTER_MS, QUARTERS, type YearScores } from '#domain';
import { formatMinutes } from '../shell/design-scores-text.ts';

/** The budget is at risk if the downtime is ahead of the quarters that have begun. */
export function getBudgetTone(
  { downtimeMinutes, targetMinutes, metTarget }: YearScores,
  now: number,
): 'good' | 'warning' | 'alarm' {
  if (!metTarget) return 'alarm';
  return downtimeMinutes > (targetMinutes * Math.ceil(now / QUARTER_MS)) / QUARTERS ? 'warning' : 'good';
}

/** Shows how much of the downtime budget is used. */
export function BudgetMeter({ scores, now }: { readonly scores: YearScores; readonly now: number }) {
  const { t } = useTranslation('year');
  const { downtimeMinutes, targetMinutes } = scores;
  return (
    <div className="year-budget" data-tone={getBudgetTone(scores, now)}>
      <p>
        <strong>{formatMinutes(downtimeMinutes)}</strong> {t('budget.used', { target: targetMinutes })}
      </p>
      <div className="year-budget-bar" aria-hidden="true">
        <div style={{ width: `${Math.min(100, (100 * downtimeMinutes) / targetMinutes)}%` }} />
      </div>
    </div>
  );
}
