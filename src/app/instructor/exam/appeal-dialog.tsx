import { type FormEvent, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { HeldOverview, HeldResult, Proof } from '#exam';
import type { Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import type { Refused } from '../../api/ask-server.ts';
import { errorText } from '../../api/error-text.ts';
import { Question } from '../../questions/question.tsx';
import { ModalDialog } from '../../shell/confirm-dialog.tsx';
import { usePromise } from '../../shell/use-promise.ts';
import { useTrainerLink } from '../trainer-link.ts';
import { RoomFacts } from './room-facts.tsx';

/** Shows an appeal with the candidate's answer and the simulator's result, and lets the instructor reply. */
export function AppealDialog(props: {
  readonly appeal: HeldOverview['appeals'][number];
  readonly name: string;
  readonly isWithdrawn: boolean;
  readonly onClose: () => void;
  readonly onAnswer: (answer: string) => void;
  readonly onWithdraw: (why: string) => void;
}) {
  const { t } = useTranslation('class');
  const ask = useTrainerLink();
  const id = useId();
  const [words, setWords] = useState(props.appeal.answer ?? '');
  const { appeal, name, isWithdrawn, onClose, onAnswer, onWithdraw } = props;
  const result = usePromise(() => ask<HeldResult>('GET', `candidates/${appeal.seat}/result`), appeal.seat);
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    onAnswer(words);
  };
  return (
    <ModalDialog title={t('appeal.of', { name })} onClose={onClose} size="wide">
      <div className="appeal-task">
        <blockquote className="appeal-said">{appeal.said}</blockquote>
        {result === null && <p role="status">{t('appeal.loading')}</p>}
        {result?.ok === false && <p role="alert">{errorText(result.error, t)}</p>}
        {result?.ok === true && <TaskOf result={result.value} task={appeal.task} />}
      </div>
      <form className="class-form" onSubmit={submit}>
        <label htmlFor={id}>{t('appeal.answer')}</label>
        <input
          id={id}
          value={words}
          required
          maxLength={500}
          autoComplete="off"
          onChange={({ target }) => setWords(target.value)}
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
              disabled={words.trim() === ''}
              onClick={() => onWithdraw(words)}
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
function TaskOf({ result, task: id }: { readonly result: HeldResult; readonly task: string }) {
  const { evidence, items } = result;
  const task = evidence.sitting.tasks.find((one) => one.id === id);
  const item = items.find((one) => one.id === id);
  if (task?.kind === 'item' && item !== undefined)
    return (
      <>
        <Question item={item} answer={task.answer} seed={evidence.sitting.seed} isExplained />
        <Proved id={id} />
      </>
    );
  const save = evidence.rooms[id] as { readonly level: CompiledLevel } | undefined;
  return <RoomFacts save={save} grade={evidence.result.rooms[id] ?? 0} />;
}

/** Validates the answer key on request by running each option in the simulator. */
function Proved({ id }: { readonly id: string }) {
  const { t } = useTranslation('class');
  const ask = useTrainerLink();
  const [isAsked, setAsked] = useState(false);
  const [proof, setProof] = useState<Result<Proof, Refused> | null>(null);
  const prove = async () => {
    setAsked(true);
    setProof(await ask<Proof>('GET', `proofs/${id}`));
    setAsked(false);
  };
  return (
    <div className="class-form">
      <button type="button" className="app-button" disabled={isAsked} onClick={() => void prove()}>
        {t('appeal.prove')}
      </button>
      <div role="status">
        {isAsked && t('appeal.proving')}
        {proof?.ok === false && errorText(proof.error, t)}
        {proof?.ok === true && (
          <>
            <p>{t(proof.value.holds ? 'appeal.proved' : 'appeal.refuted')}</p>
            {proof.value.faults.map((fault) => (
              <p key={fault}>{fault}</p>
            ))}
          </>
        )}
      </div>
    </div>
  );
}
