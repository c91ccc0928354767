import { useTranslation } from 'react-i18next';
import type { Exam } from '#exam';
import { formatPercent } from '#i18n';

/** The list items that explain grading, for both self-administered and hosted exams. */
export function GradingRuleListItems({ exam }: { readonly exam: Exam }) {
  const { t } = useTranslation('exam');
  return (
    <>
      <li>{t('start.free')}</li>
      <li>{t('start.whole')}</li>
      {exam.tasks.some(({ rooms }) => rooms > 0) && (
        <li>
          {t('start.room', { worth: exam.roomWorth })} {t('start.roomGrade')}
        </li>
      )}
      <li>{t('start.silent')}</li>
      <li>{t('start.pass', { percent: formatPercent(exam.pass, 0) })}</li>
    </>
  );
}
