import type { CourseLab, GradebookCell } from '#classroom';
import { i18n, selectTranslation, t } from '#i18n';
import { MedalBadge } from '../shell/medal-badge.tsx';

/** Names a lab by its position in the course and its level's title. */
export const formatLabName = ({ levelId, levelTitles }: CourseLab, index: number): string =>
  t('class:course.lab', {
    number: index + 1,
    title: selectTranslation(levelTitles, i18n.language) ?? levelId,
  });

/** Splits a personal code into two groups, which makes it easier to copy. */
export const formatPersonalCode = (code: string): string => `${code.slice(0, 4)}-${code.slice(4)}`;

/** Shows the graded attempt's points and medal, or why there is no grade. */
export function LabResult({ cell }: { readonly cell: GradebookCell | null }) {
  const score = cell?.counted?.score;
  if (score == null) {
    const isUnverified = cell?.attempts.some(
      ({ attempt, doubt }) => attempt === cell.attempt && doubt !== null,
    );
    const status = isUnverified ? 'unverified' : 'running';
    return (
      <span className="class-quiet">
        {t(cell === null ? 'class:course.notStarted' : `class:attempts.status.${status}`)}
      </span>
    );
  }
  return (
    <span className="course-result">
      {t('class:course.points', { count: score.points })}
      {score.medal !== 'none' && <MedalBadge medal={score.medal} />}
    </span>
  );
}
