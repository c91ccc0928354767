import { useTranslation } from 'react-i18next';
import { type Exam, getPerformanceTaskWorth, getShareForScore } from '#exam';
import { formatPercent } from '#i18n';
import { activityTextKeys } from './exam-summary.ts';
import { passingScore } from './passing-score.ts';

/** The list items that explain grading, for both self-administered and hosted exams. */
export function GradingRuleListItems({ exam }: { readonly exam: Exam }) {
  const { t } = useTranslation(['exam', 'assessment']);
  const keyOf = activityTextKeys(exam);
  const points = passingScore.get();
  return (
    <>
      <li>{t(keyOf('start.free'))}</li>
      <li>{t('start.whole')}</li>
      {exam.tasks.some(({ performanceTasks }) => performanceTasks !== undefined) && (
        <li>{t('start.performanceTask', { count: getPerformanceTaskWorth(exam) })}</li>
      )}
      {exam.tasks.some(({ rooms }) => rooms > 0) && (
        <li>
          {t('start.room', { worth: exam.roomWorth })} {t('start.roomGrade')}
        </li>
      )}
      <li>{t(keyOf('start.silent'))}</li>
      <li>
        {exam.assessment
          ? t(`assessment:${exam.assessment}.rule`)
          : t('start.pass', { points, percent: formatPercent(getShareForScore(exam, points), 0) })}
      </li>
    </>
  );
}
