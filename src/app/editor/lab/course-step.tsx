import { Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { lazyView } from '#ui';
import { ActionButton } from '../../shell/controls/button.tsx';
import { EditorSection } from '../section.tsx';
import { useLevelDraft } from '../use-level-draft.ts';

const AddToCourseDialog = lazyView(
  async () => (await import('./add-to-course-dialog.tsx')).AddToCourseDialog,
);

/** Offers to add the finished lab to a course on the class server. */
export function CourseStep({
  isIncomplete,
  isValidated,
}: {
  readonly isIncomplete: boolean;
  readonly isValidated: boolean;
}) {
  const { t } = useTranslation('lab');
  const { draft, state } = useLevelDraft();
  const [isOpen, setOpen] = useState(false);
  return (
    <EditorSection id="course" title={t('course.title')} text={t('course.text')}>
      {!isValidated && <p>{t(isIncomplete ? 'incomplete' : 'course.notValidated')}</p>}
      {!isIncomplete && (
        <div className="app-row">
          <ActionButton
            kind={isValidated ? 'primary' : undefined}
            isDisabled={state.isChecking}
            onPress={() => setOpen(true)}
          >
            {t('course.open')}
          </ActionButton>
        </div>
      )}
      <Suspense fallback={null}>
        {isOpen && (
          <AddToCourseDialog
            levelId={draft.levelId}
            minutes={state.level.course?.minutes}
            onClose={() => setOpen(false)}
          />
        )}
      </Suspense>
    </EditorSection>
  );
}
