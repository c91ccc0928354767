import { useTranslation } from 'react-i18next';
import { describeLevelError } from '#content';
import { translate } from '#i18n';
import type { LevelError } from '#levels';
import '../lesson/lesson-problems.css';

const MAX_SHOWN = 10;

/** Announces the problems in a lesson or plan file, each with its line and its remedy. */
export function FileProblemList({
  title,
  problems,
}: {
  readonly title: string;
  readonly problems: readonly LevelError[];
}) {
  const { t } = useTranslation('lesson');
  const lines = problems
    .slice(0, MAX_SHOWN)
    .map((problem) =>
      t('problem', { file: problem.file, line: problem.line, ...describeLevelError(problem, translate) }),
    );
  return (
    <div role="alert">
      <strong>{title}</strong>
      <ul>
        {[...new Set(lines)].map((line) => (
          <li key={line}>{line}</li>
        ))}
        {problems.length > MAX_SHOWN && <li>{t('more', { count: problems.length - MAX_SHOWN })}</li>}
      </ul>
    </div>
  );
}
