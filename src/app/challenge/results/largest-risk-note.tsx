import { useTranslation } from 'react-i18next';
import type { DesignTest } from '../../game/design-scores/design-tests.ts';
import { explainRisk, listRisks } from './largest-risk.ts';

/** Names and explains the largest remaining risk of a design, once its test has finished. */
export function LargestRiskNote({ test }: { readonly test: DesignTest }) {
  const { t } = useTranslation('design-results');
  const [largest] = listRisks(test.trials);
  if (test.status !== 'finished' || largest === undefined) return null;
  return (
    <p>
      <strong>{t('risk.title')}</strong>{' '}
      {largest.minutesPerYear > 0 ? explainRisk(test, largest) : t('risk.none')}
    </p>
  );
}
