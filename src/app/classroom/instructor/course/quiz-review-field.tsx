import { useTranslation } from 'react-i18next';
import { type QuizReviewTime, quizReviewTimes } from '#classroom';
import { SelectField } from '../../../shell/controls/field.tsx';

/** Returns the review time that the field submitted, or undefined for the default. */
export const readQuizReview = (form: FormData): QuizReviewTime | undefined =>
  quizReviewTimes.find((time) => time === form.get('review'));

/** Chooses when a quiz shows its answer review. */
export function QuizReviewField({ review }: { readonly review: QuizReviewTime | undefined }) {
  const { t } = useTranslation('exam-session');
  return (
    <SelectField
      label={t('review.label')}
      hint={t('review.hint')}
      name="review"
      defaultValue={review}
      options={[
        { id: '', label: t('review.default') },
        ...quizReviewTimes.map((id) => ({ id, label: t(`review.${id}`) })),
      ]}
    />
  );
}
