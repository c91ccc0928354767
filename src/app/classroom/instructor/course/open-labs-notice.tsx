import { useTranslation } from 'react-i18next';
import { courseRoutes } from '#api';
import { getWeight } from '#classroom';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { withNames } from '../../trainee/activity-text.ts';
import { useImpactCheck } from '../impact/use-impact-check.tsx';
import type { CoursePageProps } from './course-page-props.ts';

/** Offers to close the graded labs that would otherwise stay open indefinitely. */
export function OpenLabsNotice({ gradebook: { course, activities }, send }: CoursePageProps) {
  const { t } = useTranslation('courses');
  const [check, dialog] = useImpactCheck();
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
    const isConfirmed = await check({
      classId: course.id,
      change: { activities: Object.fromEntries(open.map(({ id }) => [id, { state: 'closed' }])) },
      title: t('openLabs.finish'),
      note: t('openLabs.body', { names: open.map(({ name }) => name).join('; ') }),
      confirm: t('openLabs.confirm'),
    });
    if (!isConfirmed) return;
    for (const { id } of open)
      if (
        !(await send(courseRoutes.updateActivity({ id: course.id, activity: id, body: { state: 'closed' } })))
          .ok
      )
        return;
  };
  return (
    <div className="class-tools">
      <span className="class-quiet">{t('openLabs.notice', { count: open.length })}</span>
      <ActionButton size="small" onPress={() => void closeAll()}>
        {t('openLabs.finish')}
      </ActionButton>
      {dialog}
    </div>
  );
}
