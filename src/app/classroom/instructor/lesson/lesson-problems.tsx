import { useTranslation } from 'react-i18next';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { FileProblemList } from '../controls/file-problem-list.tsx';
import type { LessonParseResult } from './read-lesson.ts';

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
  return (
    <div className="app-notice lesson-problems" data-kind={hasErrors ? 'error' : undefined}>
      <FileProblemList
        title={t(hasErrors ? 'errors' : 'warnings')}
        problems={[...lesson.errors, ...lesson.warnings]}
      />
      {!hasErrors && <ActionButton onPress={onLoad}>{t('loadAnyway')}</ActionButton>}
    </div>
  );
}
