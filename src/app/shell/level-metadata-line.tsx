import { useTranslation } from 'react-i18next';
import { findLevel, isExtraLab } from '../platform/progress/course-order.ts';
import type { PathStep } from '../platform/progress/learning-path.ts';
import { useServices } from '../platform/services.ts';
import { useStore } from '../platform/store/external-store.ts';

/** Shows a level's duration, difficulty and skills. */
export function LevelMetadataLine({ levelId }: { readonly levelId: string }) {
  const { t } = useTranslation('app');
  const custom = useStore(useServices().ownLevels)[levelId];
  const { course = null } = custom ?? findLevel(levelId) ?? {};
  if (course === null) return null;
  const { minutes, difficulty, skills } = course;
  return (
    <p className="course-line">
      {isExtraLab(levelId) && <strong>{t('course.extraLab')} · </strong>}
      {t('course.minutes', { minutes })} · {t(`course.difficulty.${difficulty}`)} ·{' '}
      {skills.map((skill) => t(`course.skill.${skill}`)).join(', ')}
    </p>
  );
}

/** Shows how long a step is. */
export function StepMetadataLine({ step: { id, kind, module } }: { readonly step: PathStep }) {
  const { t } = useTranslation('app');
  if (kind === 'lab') return <LevelMetadataLine levelId={id} />;
  if (kind === 'firstQuarter') return null;
  return (
    <p className="course-line">
      {kind === 'check'
        ? t('course.questions', { questions: module.checkLength })
        : t('course.minutes', { minutes: module.introductionMinutes })}
    </p>
  );
}
