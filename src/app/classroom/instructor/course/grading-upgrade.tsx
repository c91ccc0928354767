import { useTranslation } from 'react-i18next';
import { courseRoutes } from '#api';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { useImpactCheck } from '../impact/use-impact-check.tsx';
import type { CoursePageProps } from './course-page-props.ts';

const CHANGES = ['cases', 'unfinished', 'restarts', 'total'] as const;

/** Offers the current grading rules to a course from an earlier release. */
export function GradingUpgradeNotice({ gradebook: { course, activities }, send }: CoursePageProps) {
  const { t } = useTranslation('grading');
  const [check, dialog] = useImpactCheck();
  if (activities.every(({ grading }) => grading.version === 2)) return null;
  const upgrade = async () => {
    const isConfirmed = await check({
      classId: course.id,
      change: { gradingVersion: 2 },
      title: t('upgrade.title'),
      confirm: t('upgrade.confirm'),
      alwaysAsks: true,
      note: (
        <>
          <ul className="grading-changes">
            {CHANGES.map((change) => (
              <li key={change}>{t(`upgrade.changes.${change}`)}</li>
            ))}
          </ul>
          <p>{t(course.settings.course?.isLms ? 'upgrade.finalLms' : 'upgrade.final')}</p>
        </>
      ),
    });
    if (isConfirmed) await send(courseRoutes.upgradeGrading({ id: course.id, body: { version: 2 } }));
  };
  return (
    <div className="app-notice grading-upgrade">
      <p>{t('upgrade.notice')}</p>
      <ActionButton size="small" onPress={() => void upgrade()}>
        {t('upgrade.preview')}
      </ActionButton>
      {dialog}
    </div>
  );
}
