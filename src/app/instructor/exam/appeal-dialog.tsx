import { type FormEvent, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { AnswerKeyValidation, ExamSessionOverview, HostedExamResult } from '#exam';
import type { Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import type { ApiError } from '../../api/api-request.ts';
import { formatApiError } from '../../api/error-text.ts';
import { QuestionView } from '../../questions/question.tsx';
import { ModalDialog } from '../../shell/confirm-dialog.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { useInstructorApi } from '../instructor-api.ts';
import { LabResultSummary } from './lab-result-summary.tsx';

/** Shows an appeal with the candidate's answer and the simulator's result, and lets the instructor reply. */
export function AppealDialog(props: {
  readonly appeal: ExamSessionOverview['appeals'][number];
  readonly name: string;
  readonly isWithdrawn: boolean;
  readonly onClose: () => void;
  readonly onAnswer: (answer: string) => void;
  readonly onWithdraw: (why: string) => void;
}) {
  const { t } = useTranslation('class');
  const api = useInstructorApi();
  const id = useId();
  const [reply, setReply] = useState(props.appeal.answer ?? '');
  const { appeal, name, isWithdrawn, onClose, onAnswer, onWithdraw } = props;
  const result = useResolvedValue(
    () => api<HostedExamResult>('GET', `candidates/${appeal.seat}/result`),
    appeal.seat,
  );
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    onAnswer(reply);
  };
  return (
    <ModalDialog title={t('appeal.of', { name })} onClose={onClose} size="wide">
      <div className="appeal-task">
        <blockquote className="appeal-said">{appeal.said}</blockquote>
        {result === null && <p role="status">{t('appeal.loading')}</p>}
        {result?.ok === false && <p role="alert">{formatApiError(result.error, t)}</p>}
        {result?.ok === true && <SubmittedTask result={result.value} task={appeal.task} />}
      </div>
      <form className="class-form" onSubmit={submit}>
        <label htmlFor={id}>{t('appeal.answer')}</label>
        <input
          id={id}
          value={reply}
          required
          maxLength={500}
          autoComplete="off"
          onChange={({ target }) => setReply(target.value)}
        />
        <div className="app-row">
          <button type="submit" className="app-button" data-kind="primary">
            {t('appeal.send')}
          </button>
          {!isWithdrawn && (
            <button
              type="button"
              className="app-button"
              data-kind="danger"
              disabled={reply.trim() === ''}
              onClick={() => onWithdraw(reply)}
            >
              {t('appeal.withdraw')}
            </button>
          )}
        </div>
        {!isWithdrawn && <p className="class-quiet">{t('appeal.withdrawHint')}</p>}
      </form>
    </ModalDialog>
  );
}

/** Shows the task as the candidate submitted it. */
function SubmittedTask({ result, task: id }: { readonly result: HostedExamResult; readonly task: string }) {
  const { evidence, items } = result;
  const task = evidence.sitting.tasks.find((one) => one.id === id);
  const item = items.find((one) => one.id === id);
  if (task?.kind === 'item' && item !== undefined)
    return (
      <>
        <QuestionView item={item} answer={task.answer} seed={evidence.sitting.seed} isExplained />
        <AnswerKeyCheck id={id} />
      </>
    );
  const save = evidence.rooms[id] as { readonly level: CompiledLevel } | undefined;
  return <LabResultSummary save={save} grade={evidence.result.rooms[id] ?? 0} />;
}

/** Validates the answer key on request by running each option in the simulator. */
function AnswerKeyCheck({ id }: { readonly id: string }) {
  const { t } = useTranslation('class');
  const api = useInstructorApi();
  const [isValidating, setValidating] = useState(false);
  const [validation, setValidation] = useState<Result<AnswerKeyValidation, ApiError> | null>(null);
  const validate = async () => {
    setValidating(true);
    setValidation(await api<AnswerKeyValidation>('GET', `proofs/${id}`));
    setValidating(false);
  };
  return (
    <div className="class-form">
      <button type="button" className="app-button" disabled={isValidating} onClick={() => void validate()}>
        {t('appeal.prove')}
      </button>
      <div role="status">
        {isValidating && t('appeal.proving')}
        {validation?.ok === false && formatApiError(validation.error, t)}
        {validation?.ok === true && (
          <>
            <p>{t(validation.value.holds ? 'appeal.proved' : 'appeal.refuted')}</p>
            {validation.value.faults.map((error) => (
              <p key={error}>{error}</p>
            ))}
          </>
        )}
      </div>
    </div>
  );
}
