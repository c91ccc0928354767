import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { examRoutes } from '#api';
import { MAX_RETENTION_DAYS } from '#classroom';
import type { ExamSessionSettings, HostableExam } from '#exam';
import { selectTranslation } from '#i18n';
import { HOUR_MS } from '#kernel';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { createRequestId } from '../../../platform/api/request-id.ts';
import { navigate } from '../../../platform/routes/use-route.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { SectionCard } from '../../../shell/controls/card.tsx';
import { CheckboxField, RadioGroupField } from '../../../shell/controls/choice.tsx';
import { InputField, type InputFieldProps, SelectField } from '../../../shell/controls/field.tsx';
import { Form } from '../../../shell/controls/form.tsx';
import { useInstructorApi, useInstructorQuery } from '../data/instructor-api.ts';
import { useRetentionHint } from '../retention/retention-controls.tsx';
import { formatDateTimeInput } from './date-time-input.ts';

const FIVE_MINUTES_MS = 5 * 60_000;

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
  const { t } = useTranslation(['class', 'exam-session']);
  const api = useInstructorApi();
  const { data, problem: loadProblem } = useInstructorQuery(examRoutes.listHostable());
  const [problem, setProblem] = useState<ApiError | null>(null);
  // The ID changes with the settings, but not on a retry.
  const [requestId, setRequestId] = useState(createRequestId);
  const submit = async (form: FormData) => {
    const response = await api(examRoutes.create({ body: { ...readSettings(form), requestId } }));
    if (response.ok) navigate({ screen: 'trainer', classId: response.value.id, view: 'exam' });
    else setProblem(response.error);
  };
  return (
    <SectionCard className="class-new" title={t('exam.new')}>
      <Form onChange={() => setRequestId(createRequestId())} onSubmit={submit}>
        <Fields exams={data?.exams ?? []} />
        {data === undefined && loadProblem === null && (
          <p role="status">{t('exam-session:report.loading')}</p>
        )}
        <ApiErrorNotice problem={loadProblem ?? problem} />
        <ActionButton type="submit" kind="primary">
          {t('exam.make')}
        </ActionButton>
      </Form>
    </SectionCard>
  );
}

function Fields({ exams }: { readonly exams: readonly HostableExam[] }) {
  const { t, i18n } = useTranslation('class');
  const [now] = useState(() => Math.floor(Date.now() / FIVE_MINUTES_MS) * FIVE_MINUTES_MS);
  const retentionHint = useRetentionHint();
  const field = (
    name: 'title' | 'from' | 'until' | 'password' | 'keptDays',
    props: Partial<InputFieldProps>,
  ) => <InputField label={t(`exam.${name}`)} name={name} {...props} />;
  const dateTimeField = (name: 'from' | 'until', at: number) =>
    field(name, { type: 'datetime-local', required: true, defaultValue: formatDateTimeInput(at) });
  const today = new Intl.DateTimeFormat(i18n.language, { dateStyle: 'medium' }).format(now);
  return (
    <>
      {field('title', { required: true, maxLength: 40, defaultValue: today })}
      <SelectField
        label={t('exam.exam')}
        name="exam"
        required
        options={exams.map(({ id, text, minutes }) => ({
          id,
          label: t('exam.offer', { title: selectTranslation(text, i18n.language)?.title ?? id, minutes }),
        }))}
      />
      {dateTimeField('from', now)}
      {dateTimeField('until', now + 3 * HOUR_MS)}
      {field('password', { maxLength: 100, autoComplete: 'off' })}
      <RadioGroupField
        label={t('exam.draw')}
        name="draw"
        options={(['own', 'same'] as const).map((id) => ({ id, label: t(`exam.drawn.${id}`) }))}
      />
      <CheckboxField name="holdReview" defaultChecked>
        {t('review.hold')}
      </CheckboxField>
      {field('keptDays', {
        type: 'number',
        min: 1,
        max: MAX_RETENTION_DAYS,
        required: true,
        defaultValue: 365,
        hint: retentionHint,
      })}
    </>
  );
}
