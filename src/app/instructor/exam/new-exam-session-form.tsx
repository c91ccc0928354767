import { type FormEvent, type InputHTMLAttributes, useEffect, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClassRecord } from '#classroom';
import type { ExamSessionSettings, HostableExam } from '#exam';
import { selectTranslation } from '#i18n';
import type { ApiError } from '../../api/api-request.ts';
import { formatApiError } from '../../api/error-text.ts';
import { navigate } from '../../routes/use-route.ts';
import { useInstructorApi } from '../instructor-api.ts';

const HOUR_MS = 3_600_000;
const FIVE_MINUTES_MS = 5 * 60_000;

/** Formats a timestamp in local time for a `datetime-local` input. */
function fieldTime(at: number): string {
  const local = new Date(at - new Date(at).getTimezoneOffset() * 60_000);
  return local.toISOString().slice(0, 16);
}

function readSettings(form: FormData): ExamSessionSettings {
  const text = (name: string) => String(form.get(name) ?? '').trim();
  return {
    title: text('title'),
    examId: text('exam'),
    from: new Date(text('from')).getTime(),
    until: new Date(text('until')).getTime(),
    password: text('password'),
    draw: text('draw') === 'same' ? 'same' : 'own',
    keptDays: Number(text('keptDays')),
    holdReview: form.has('holdReview'),
  };
}

export function NewExamSessionForm() {
  const { t } = useTranslation('class');
  const api = useInstructorApi();
  const id = useId();
  const [exams, setExams] = useState<readonly HostableExam[]>([]);
  const [problem, setProblem] = useState<ApiError | null>(null);
  useEffect(() => {
    void api<{ exams: readonly HostableExam[] }>('GET', 'exams').then((response) => {
      if (response.ok) setExams(response.value.exams);
      else setProblem(response.error);
    });
  }, [api]);
  const submit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const response = await api<ClassRecord>('POST', 'exams', readSettings(new FormData(event.currentTarget)));
    if (response.ok) navigate({ screen: 'trainer', classId: response.value.id, view: 'exam' });
    else setProblem(response.error);
  };
  return (
    <section aria-labelledby={id} className="app-card class-new">
      <h2 id={id}>{t('exam.new')}</h2>
      <form onSubmit={(event) => void submit(event)}>
        <Fields exams={exams} />
        {problem !== null && (
          <p className="app-notice" data-kind="error" role="alert">
            {formatApiError(problem, t)}
          </p>
        )}
        <button type="submit" className="app-button" data-kind="primary">
          {t('exam.make')}
        </button>
      </form>
    </section>
  );
}

function Fields({ exams }: { readonly exams: readonly HostableExam[] }) {
  const { t, i18n } = useTranslation('class');
  const id = useId();
  const [now] = useState(() => Math.floor(Date.now() / FIVE_MINUTES_MS) * FIVE_MINUTES_MS);
  const field = (
    name: 'title' | 'from' | 'until' | 'password' | 'keptDays',
    props: InputHTMLAttributes<HTMLInputElement>,
  ) => (
    <>
      <label htmlFor={`${id}-${name}`}>{t(`exam.${name}`)}</label>
      <input id={`${id}-${name}`} name={name} {...props} />
    </>
  );
  const dateTimeField = (name: 'from' | 'until', at: number) =>
    field(name, { type: 'datetime-local', required: true, defaultValue: fieldTime(at) });
  const today = new Intl.DateTimeFormat(i18n.language, { dateStyle: 'medium' }).format(now);
  return (
    <>
      {field('title', { required: true, maxLength: 40, defaultValue: today })}
      <label htmlFor={`${id}-exam`}>{t('exam.exam')}</label>
      <select id={`${id}-exam`} name="exam" required>
        {exams.map(({ id: exam, text, minutes }) => (
          <option key={exam} value={exam}>
            {t('exam.offer', { title: selectTranslation(text, i18n.language)?.title ?? exam, minutes })}
          </option>
        ))}
      </select>
      {dateTimeField('from', now)}
      {dateTimeField('until', now + 3 * HOUR_MS)}
      {field('password', { maxLength: 100, autoComplete: 'off' })}
      <fieldset>
        <legend>{t('exam.draw')}</legend>
        {(['same', 'own'] as const).map((value) => (
          <label key={value} className="class-choice">
            <input type="radio" name="draw" value={value} defaultChecked={value === 'same'} />{' '}
            {t(`exam.drawn.${value}`)}
          </label>
        ))}
      </fieldset>
      <label className="class-choice">
        <input type="checkbox" name="holdReview" defaultChecked /> {t('review.hold')}
      </label>
      {field('keptDays', { type: 'number', min: 1, max: 3660, required: true, defaultValue: 365 })}
    </>
  );
}
