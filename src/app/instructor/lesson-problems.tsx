import { useTranslation } from 'react-i18next';
import { describeLevelError } from '#content';
import { translate } from '#i18n';
import type { LessonParseResult } from './read-lesson.ts';
import './lesson-problems.css';

const MAX_SHOWN = 10;

/** Explains why a lesson was not loaded. If it has only warnings, the instructor can load it anyway. */
export function LessonDiagnosticsNotice({
  lesson,
  onLoad,
}: {
  readonly lesson: LessonParseResult;
  readonly onLoad: () => void;
}) {
  const { t } = useTranslation('lesson');
  const hasErrors = lesson.errors.length > 0;
  const problems = [...lesson.errors, ...lesson.warnings];
  const lines = problems
    .slice(0, MAX_SHOWN)
    .map((problem) =>
      t('problem', { file: problem.file, line: problem.line, ...describeLevelError(problem, translate) }),
    );
  return (
    <div className="app-notice lesson-problems" data-kind={hasErrors ? 'error' : undefined}>
      <div role="alert">
        <strong>{t(hasErrors ? 'errors' : 'warnings')}</strong>
        <ul>
          {[...new Set(lines)].map((line) => (
            <li key={line}>{line}</li>
          ))}
          {problems.length > MAX_SHOWN && <li>{t('more', { count: problems.length - MAX_SHOWN })}</li>}
        </ul>
      </div>
      {!hasErrors && (
        <button type="button" className="app-button" onClick={onLoad}>
          {t('loadAnyway')}
        </button>
      )}
    </div>
  );
}
