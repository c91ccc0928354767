import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { type QuizReviewTime, quizReviewTimes } from '#classroom';

/** Returns the review time that the field submitted, or undefined for the default. */
export const readQuizReview = (form: FormData): QuizReviewTime | undefined =>
  quizReviewTimes.find((time) => time === form.get('review'));

/** Chooses when a quiz shows its answer review. */
export function QuizReviewField({ review }: { readonly review: QuizReviewTime | undefined }) {
  const { t } = useTranslation('exam-session');
  const id = useId();
  return (
    <div className="form-field">
      <label htmlFor={id}>{t('review.label')}</label>
      <select
        id={id}
        name="review"
        className="app-select"
        aria-describedby={`${id}-hint`}
        defaultValue={review}
      >
        <option value="">{t('review.default')}</option>
        {quizReviewTimes.map((time) => (
          <option key={time} value={time}>
            {t(`review.${time}`)}
          </option>
        ))}
      </select>
      <p id={`${id}-hint`} className="class-quiet">
        {t('review.hint')}
      </p>
    </div>
  );
}
