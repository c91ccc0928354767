import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExamResultAmendments } from '#exam';
import type { ApiError } from '../../platform/api/api-request.ts';
import { formatApiError } from '../../platform/api/error-text.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { InputField } from '../../shell/controls/field.tsx';
import { Form } from '../../shell/controls/form.tsx';
import type { HostedExamClient } from './hosted-exam-client.ts';

/** Shows whether a graded task has been withdrawn or appealed, and lets the candidate submit an appeal. */
export function TaskAppealPanel(props: {
  readonly client: HostedExamClient;
  readonly task: string;
  readonly resultUpdate: ExamResultAmendments;
  /** The task does not count for this candidate. */
  readonly isExcluded: boolean;
  readonly onSubmitted: () => void;
}) {
  const { t } = useTranslation('exam');
  const { client, task, resultUpdate, onSubmitted } = props;
  const [isWriting, setWriting] = useState(false);
  const withdrawn = resultUpdate.withdrawn.find((one) => one.task === task);
  const appeal = resultUpdate.appeals.find((one) => one.task === task);
  return (
    <div className="exam-appeal">
      {withdrawn !== undefined && (
        <p className="app-notice">{t('appeal.withdrawn', { why: withdrawn.why })}</p>
      )}
      {withdrawn === undefined && props.isExcluded && <p className="app-notice">{t('appeal.excluded')}</p>}
      {appeal !== undefined && (
        <p>
          {t('appeal.yours', { said: appeal.said })}
          <br />
          {appeal.answer === null ? t('appeal.waits') : t('appeal.answer', { answer: appeal.answer })}
        </p>
      )}
      {withdrawn === undefined && appeal === undefined && !isWriting && (
        <ActionButton size="small" onPress={() => setWriting(true)}>
          {t('appeal.open')}
        </ActionButton>
      )}
      {appeal === undefined && isWriting && (
        <AppealForm client={client} task={task} onSubmitted={onSubmitted} />
      )}
    </div>
  );
}

function AppealForm(props: {
  readonly client: HostedExamClient;
  readonly task: string;
  readonly onSubmitted: () => void;
}) {
  const { t } = useTranslation('exam');
  const { t: classText } = useTranslation('class');
  const [problem, setProblem] = useState<ApiError | null>(null);
  const submit = async (form: FormData) => {
    const said = String(form.get('said') ?? '');
    const response = await props.client.appeal(props.task, said);
    if (response.ok) props.onSubmitted();
    else setProblem(response.error);
  };
  return (
    <Form onSubmit={submit}>
      <InputField label={t('appeal.why')} name="said" required maxLength={500} autoComplete="off" autoFocus />
      {problem !== null && (
        <p className="app-notice" data-kind="error" role="alert">
          {formatApiError(problem, classText)}
        </p>
      )}
      <ActionButton type="submit" size="small">
        {t('appeal.send')}
      </ActionButton>
    </Form>
  );
}
