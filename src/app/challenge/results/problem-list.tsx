import { useTranslation } from 'react-i18next';
import { describeCommand, describeReason } from '#content';
import { translate } from '#i18n';
import type { DesignProblem } from '#session';

import './design-results.css';

/** Explains why a design cannot be built. Each reason names its remedy. */
export function ProblemList({ problems }: { readonly problems: readonly DesignProblem[] }) {
  const { t } = useTranslation('design-results');
  const describe = (problem: DesignProblem): string => {
    const reason = describeReason(problem, translate);
    if (problem.consoleChange !== undefined)
      return t('problem.change', { number: problem.consoleChange + 1, reason });
    return problem.command === undefined
      ? reason
      : t('problem.step', { step: describeCommand(problem.command, translate), reason });
  };
  return (
    <ul className="design-stack">
      {[...new Set(problems.map(describe))].map((text) => (
        <li key={text} className="app-notice" data-kind="error">
          {text}
        </li>
      ))}
    </ul>
  );
}
