import { type CourseActivity, type Grade, type GradebookCell, getCountedAttempt } from '#classroom';
import { MedalBadge } from '../../shell/medal-badge.tsx';
import { formatMissingGrade, formatPercentage } from './activity-text.ts';

/** Shows a trainee's grade in an activity as a percentage, or why there is none. */
export function ActivityResult(props: {
  readonly activity: CourseActivity;
  readonly cell: GradebookCell | null;
  readonly grade: Grade | undefined;
}) {
  const { activity, cell } = props;
  const given = props.grade?.isKept ? props.grade.percent : props.grade?.history?.at(-1)?.override;
  if (given != null) return <span className="course-result">{formatPercentage(given)}</span>;
  if (typeof cell?.exam === 'object' && cell.percent !== null)
    return <span className="course-result">{formatPercentage(cell.percent)}</span>;
  const score = cell && getCountedAttempt(cell)?.score;
  // Once a grade is due, any run that was started has one. Without it, the trainee has only read the briefing.
  const isUnstarted =
    activity.grading.version === 2 && props.grade?.status === 'missing' && cell?.attempts.length === 0;
  if (score == null)
    return <span className="class-quiet">{formatMissingGrade(activity, isUnstarted ? null : cell)}</span>;
  return (
    <span className="course-result">
      {formatPercentage(score.points)}
      {score.medal !== 'none' && <MedalBadge medal={score.medal} />}
    </span>
  );
}
