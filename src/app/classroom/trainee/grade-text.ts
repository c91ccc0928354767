import type { CourseActivity } from '#classroom';
import {
  type Adjustment,
  type AttemptResult,
  type Grade,
  type GradebookCell,
  type GradebookRow,
  getCountedAttempt,
  getWeight,
  hasPassed,
  hasPassMark,
  isAssigned,
  isTotalPending,
  type OwnResult,
  sumGrades,
} from '#classroom';
import { t } from '#i18n';
import { formatDateTime, formatDecimal, formatPercentage, formatWeight } from './activity-text.ts';

export const formatPoints = (count: number): string =>
  t('grading:points', { count, points: formatDecimal(count) });

export const formatYesNo = (value: boolean): string => t(value ? 'courses:yes' : 'courses:no');

/** States an attempt's points and, in a case, where they come from. */
export function describePoints(score: NonNullable<AttemptResult['score']>, hasSeenAnswer = false): string {
  const { points, diagnosis, medal } = score;
  const total = formatPoints(points);
  if (medal === 'none' && points > 0) return t('grading:breakdown.partial', { total });
  if (medal === 'none' || diagnosis === undefined) return total;
  const parts = { total, medal: formatDecimal(points - diagnosis), diagnosis };
  return t(hasSeenAnswer ? 'grading:breakdown.forfeited' : 'grading:breakdown.case', parts);
}

/** Tells a trainee what the gradebook has recorded for the attempt that they have ended. */
export function describeOwnResult({ attempt, grade }: OwnResult): string {
  if (attempt === undefined) return t('grading:lab.pending');
  const { score, ending, ungraded, hasSeenAnswer } = attempt;
  const describeAttempt = () => {
    if (score === null) return t('grading:lab.unverified');
    if (ungraded !== undefined) return t('grading:lab.notGraded');
    const points = describePoints(score, hasSeenAnswer);
    return t(ending === undefined ? 'grading:lab.result' : 'grading:lab.asItStood', { points });
  };
  const percent = grade?.percent ?? (grade?.status === 'missing' ? 0 : null);
  const isStated = percent === null || (ungraded === undefined && percent === score?.points);
  return isStated
    ? describeAttempt()
    : `${describeAttempt()} ${t('grading:lab.grade', { points: formatPoints(percent) })}`;
}

/** Names how a grade counts toward the total. */
export const formatGradeStatus = ({ status, isResultPending }: Grade): string =>
  t(status === 'pending' && isResultPending ? 'grading:status.resultPending' : `grading:status.${status}`);

export function formatTotal({ total, grades }: Pick<GradebookRow, 'total' | 'grades'>): string {
  if (isTotalPending(grades)) return t('grading:pending.value');
  return total === null ? '–' : formatPercentage(total);
}

/** Lists the exceptions in an adjustment. */
function listAdjustmentTexts(adjustment: Adjustment): readonly string[] {
  const { override, isExcused, extendedUntil, extraAttempts, isRealTimeExempt, isAnswerHintAllowed } =
    adjustment;
  return [
    override !== undefined && t('grading:adjusted.override', { points: formatDecimal(override) }),
    isExcused && t('grading:adjusted.excused'),
    extendedUntil !== undefined && t('grading:adjusted.extension', { date: formatDateTime(extendedUntil) }),
    extraAttempts !== undefined && t('grading:adjusted.attempts', { count: extraAttempts }),
    isRealTimeExempt && t('grading:adjusted.realTime'),
    isAnswerHintAllowed && t('grading:adjusted.answerHint'),
  ].filter((text) => typeof text === 'string');
}

export const describeAdjustment = (adjustment: Adjustment): string =>
  listAdjustmentTexts(adjustment).join(', ') || t('grading:adjusted.none');

/** States the grade that counts if there is no override. */
export function describeGradeWithoutOverride(cell: GradebookCell | null, grade: Grade | undefined): string {
  if (grade?.kept !== undefined)
    return t(grade.isFromEarlierTeam ? 'teams:kept.adjust' : 'grading:adjust.kept', {
      points: formatPoints(grade.kept),
    });
  return cell?.percent == null
    ? t('grading:adjust.noGrade')
    : t('grading:adjust.calculated', { points: formatPoints(cell.percent) });
}

/** Lists what a grade's number does not show: whether the work was passed or finished, and any exceptions. */
export function listGradeNotes(
  activity: Pick<CourseActivity, 'kind' | 'assessment'>,
  cell: GradebookCell | null,
  grade: Grade | undefined,
): readonly string[] {
  const adjustment: Adjustment = grade?.history?.at(-1) ?? {};
  const isCalculated = adjustment.override === undefined && !grade?.isKept && !grade?.isResultPending;
  const counted = activity.kind === 'lab' && cell !== null && isCalculated && getCountedAttempt(cell);
  const hasResult = cell !== null && isCalculated && (counted || typeof cell.exam === 'object');
  const canFail = hasPassMark(activity, grade);
  return [
    hasResult && canFail && t(hasPassed(cell) ? 'courses:status.passed' : 'courses:status.failed'),
    counted && counted.ending !== undefined && t(`grading:ending.${counted.ending}`),
    counted && counted.row?.year?.isRelaxed === true && t('class:years.relaxed'),
    counted &&
      counted.faults > 0 &&
      counted.score?.medal !== 'gold' &&
      t('grading:injected', { count: counted.faults }),
    cell?.reportDueAt !== undefined && t('class:desk.need.reportDue'),
    cell?.lateWork && t('grading:late.waiting'),
    grade?.tookNoPart && t('teams:tookNoPart'),
    grade?.isKept && t(grade.isFromEarlierTeam ? 'teams:kept.note' : 'grading:kept'),
    grade?.status === 'missing' && t('grading:countsAsZero'),
    ...listAdjustmentTexts(adjustment),
  ].filter((text) => typeof text === 'string');
}

/** Describes how an activity counts for the whole course. */
export function describeWeight(activity: CourseActivity): string {
  const weight = getWeight(activity.grading);
  const text = formatWeight(weight);
  if (weight === 0) return text;
  if (!isAssigned(activity)) return `${text} · ${t('grading:notOpened')}`;
  return activity.grading.version === 2 && activity.grading.isUnused ? t('grading:status.unused') : text;
}

/** Shows the division that gives a total, or why there is none. */
export function describeTotal(
  activities: readonly CourseActivity[],
  grades: readonly Grade[],
  total: number | null,
) {
  if (total === null) return t(isTotalPending(grades) ? 'grading:total.pending' : 'grading:total.none');
  const { points, weight } = sumGrades(activities, grades);
  const values = { points: formatDecimal(points), weight: formatDecimal(weight) };
  return t('grading:total.formula', { ...values, total: formatPercentage(total) });
}
