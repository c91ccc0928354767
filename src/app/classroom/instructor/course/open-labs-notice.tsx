import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { getWeight } from '#classroom';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { ConfirmDialog } from '../../../shell/controls/dialog.tsx';
import { withNames } from '../../trainee/activity-text.ts';
import type { CoursePageProps } from './course-page-props.ts';

/** Offers to close the graded labs that would otherwise stay open indefinitely. */
export function OpenLabsNotice({ gradebook: { course, activities }, send }: CoursePageProps) {
  const { t } = useTranslation('courses');
  const [isConfirming, setConfirming] = useState(false);
  const open = withNames(activities).filter(
    ({ kind, state, grading }) =>
      kind === 'lab' &&
      state !== 'closed' &&
      grading.version === 2 &&
      grading.dueAt === undefined &&
      getWeight(grading) > 0,
  );
  if (open.length === 0) return null;
  const closeAll = async () => {
    setConfirming(false);
    for (const { id } of open)
      if (!(await send('POST', `courses/${course.id}/activities/${id}`, { state: 'closed' })).ok) return;
  };
  return (
    <div className="class-tools">
      <span className="class-quiet">{t('openLabs.notice', { count: open.length })}</span>
      <ActionButton size="small" onPress={() => setConfirming(true)}>
        {t('openLabs.finish')}
      </ActionButton>
      {isConfirming && (
        <ConfirmDialog
          title={t('openLabs.finish')}
          body={t('openLabs.body', { names: open.map(({ name }) => name).join('; ') })}
          confirm={t('openLabs.confirm')}
          onConfirm={() => void closeAll()}
          onCancel={() => setConfirming(false)}
        />
      )}
    </div>
  );
}
