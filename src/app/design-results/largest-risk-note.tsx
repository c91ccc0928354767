import { useTranslation } from 'react-i18next';
import type { DesignTest } from '../game/design-tests.ts';
import { explainLargestRisk } from './largest-risk.ts';

/** Names and explains the largest remaining risk of a design, once its test has finished. */
export function LargestRiskNote({ test }: { readonly test: DesignTest }) {
  const { t } = useTranslation('design-results');
  if (test.status !== 'finished' || test.trials.length === 0) return null;
  return (
    <p className="design-risk">
      <strong>{t('risk.title')}</strong> {explainLargestRisk(test) ?? t('risk.none')}
    </p>
  );
}
