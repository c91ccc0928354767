import { useTranslation } from 'react-i18next';
import { describeCommand, describeReason } from '#content';
import { translate } from '#i18n';
import type { DesignProblem } from '#session';

/** Explains why a design cannot be built. Each reason names its remedy. */
export function ProblemList({ problems }: { readonly problems: readonly DesignProblem[] }) {
  const { t } = useTranslation('challenge');
  const describe = (problem: DesignProblem): string => {
    const reason = describeReason(problem, translate);
    if (problem.consoleChange !== undefined)
      return t('results.changeRejected', { number: problem.consoleChange + 1, reason });
    return problem.command === undefined
      ? reason
      : t('results.stepRejected', { step: describeCommand(problem.command, translate), reason });
  };
  return (
    <ul className="challenge-section">
      {[...new Set(problems.map(describe))].map((text) => (
        <li key={text} className="app-notice" data-kind="error">
          {text}
        </li>
      ))}
    </ul>
  );
}
