import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { examRoutes } from '#api';
import type { AnswerKeyValidation, ExamSessionOverview } from '#exam';
import type { Result } from '#kernel';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { formatApiError } from '../../../platform/api/error-text.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { ModalDialog } from '../../../shell/controls/dialog.tsx';
import { InputField } from '../../../shell/controls/field.tsx';
import { Form } from '../../../shell/controls/form.tsx';
import { useInstructorApi } from '../data/instructor-api.ts';
import { SubmittedTask, usePaperReview } from './paper-page.tsx';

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
  const [reply, setReply] = useState(props.appeal.answer ?? '');
  const { appeal, name, isWithdrawn, onClose, onAnswer, onWithdraw } = props;
  const { data: paper, problem } = usePaperReview(appeal.seat);
  const task = paper?.sitting.tasks.find((one) => one.id === appeal.task);
  return (
    <ModalDialog title={t('appeal.of', { name })} onClose={onClose} size="wide">
      <div className="appeal-task">
        <blockquote className="appeal-said">{appeal.said}</blockquote>
        {paper === undefined && problem === null && <p role="status">{t('appeal.loading')}</p>}
        <ApiErrorNotice problem={problem} />
        {paper !== undefined && task !== undefined && <SubmittedTask paper={paper} task={task} />}
        {task?.kind === 'item' && <AnswerKeyCheck id={task.id} />}
      </div>
      <Form onSubmit={() => onAnswer(reply)}>
        <InputField
          label={t('appeal.answer')}
          value={reply}
          required
          maxLength={500}
          autoComplete="off"
          onChange={setReply}
        />
        <div className="app-row">
          <ActionButton type="submit" kind="primary">
            {t('appeal.send')}
          </ActionButton>
          {!isWithdrawn && (
            <ActionButton kind="danger" isDisabled={reply.trim() === ''} onPress={() => onWithdraw(reply)}>
              {t('appeal.withdraw')}
            </ActionButton>
          )}
        </div>
        {!isWithdrawn && <p className="class-quiet">{t('appeal.withdrawHint')}</p>}
      </Form>
    </ModalDialog>
  );
}

/** Validates the answer key on request by running each option in the simulator. */
function AnswerKeyCheck({ id }: { readonly id: string }) {
  const { t } = useTranslation('class');
  const api = useInstructorApi();
  const [isValidating, setValidating] = useState(false);
  const [validation, setValidation] = useState<Result<AnswerKeyValidation, ApiError> | null>(null);
  const validate = async () => {
    setValidating(true);
    setValidation(await api(examRoutes.validateAnswerKey({ task: id })));
    setValidating(false);
  };
  return (
    <div className="class-form">
      <ActionButton isDisabled={isValidating} onPress={() => void validate()}>
        {t('appeal.prove')}
      </ActionButton>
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
