import type { CourseActivity } from '#classroom';
import { type Adjustment, type AttemptResult, type Grade, getWeight, isCounted, sumGrades } from '#classroom';
import { i18n, t } from '#i18n';
import { formatDateTime, formatPercentage } from './activity-text.ts';

export const formatDecimal = (value: number): string =>
  new Intl.NumberFormat(i18n.language, { maximumFractionDigits: 2 }).format(value);

export const formatPoints = (count: number): string =>
  t('grading:points', { count, points: formatDecimal(count) });

/** States an attempt's points and, in a case, where they come from. */
export function describePoints(score: NonNullable<AttemptResult['score']>, hasSeenAnswer = false): string {
  const { points, diagnosis, medal } = score;
  const total = formatPoints(points);
  if (medal === 'none') return t('grading:breakdown.partial', { total });
  if (diagnosis === undefined) return total;
  const parts = { total, medal: formatDecimal(points - diagnosis), diagnosis };
  return t(hasSeenAnswer ? 'grading:breakdown.forfeited' : 'grading:breakdown.case', parts);
}

/** Lists the exceptions in an adjustment. */
export function listAdjustmentTexts(adjustment: Adjustment): readonly string[] {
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

/** Returns the weight with which a grade enters the total. */
export const getCountedWeight = ({ grading }: CourseActivity, grade: Grade): number =>
  isCounted(grade) ? getWeight(grading) : 0;

/** Shows the division that gives a total. */
export function describeTotal(
  activities: readonly CourseActivity[],
  grades: readonly Grade[],
  total: number,
) {
  const { points, weight } = sumGrades(activities, grades);
  const values = { points: formatDecimal(points), weight: formatDecimal(weight) };
  return t('grading:total.formula', { ...values, total: formatPercentage(total) });
}
