import { levelIndex } from 'virtual:levels';
import { useTranslation } from 'react-i18next';
import { isExtraLab } from '../platform/progress/course-order.ts';
import { useServices } from '../platform/services.ts';
import { useStore } from '../platform/store/external-store.ts';

/** Shows a level's duration, difficulty and skills. */
export function LevelMetadataLine({ levelId }: { readonly levelId: string }) {
  const { t } = useTranslation('app');
  const custom = useStore(useServices().ownLevels)[levelId];
  const { course = null } = custom ?? levelIndex.find(({ id }) => id === levelId) ?? {};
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
