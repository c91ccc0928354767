import { type ReactNode, useEffect, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { classRoutes } from '#api';
import { type ProposedChange, WAITING_EXTENSION_MS } from '#classroom';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { useApiQuery } from '../../../platform/api/use-api-query.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { DialogActions, DialogBody, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { useChanges, useInstructorApi } from '../data/instructor-api.ts';
import { extendWaitingRuns, listWaitingRuns } from './finish-waiting.ts';
import { ImpactTable } from './impact-table.tsx';

/** Trainees keep working while the instructor reads the list. */
const POLL_MS = 5000;
/** A preview that takes longer than this opens the dialog, so that the command does not seem to be ignored. */
const QUIET_MS = 1500;

export interface ImpactQuestion {
  /** The ID of the course, class or exam session. */
  readonly classId: string;
  readonly change: ProposedChange;
  readonly title: string;
  readonly confirm: string;
  /** Explains the change above the list of trainees. */
  readonly note?: ReactNode;
  /** Additional buttons. */
  readonly actions?: ReactNode;
  /** Asks even if nobody is affected now, because the change removes something or cannot be undone. */
  readonly alwaysAsks?: boolean;
  /** Hides the names and grades until the instructor asks for them. */
  readonly isProjected?: boolean;
}

/** Resolves to whether the change can be made. If it affects nobody, the instructor is not asked. */
export type ImpactCheck = (question: ImpactQuestion) => Promise<boolean>;

interface OpenQuestion extends ImpactQuestion {
  readonly answer: (isConfirmed: boolean) => void;
}

/** Returns a function that shows whom a change affects before it is made, and the dialog to render for it. */
export function useImpactCheck(): readonly [ImpactCheck, ReactNode] {
  const [open, setOpen] = useState<OpenQuestion | null>(null);
  const check: ImpactCheck = async (question) => {
    if (open !== null) return false;
    const isConfirmed = await new Promise<boolean>((answer) => setOpen({ ...question, answer }));
    setOpen(null);
    return isConfirmed;
  };
  return [check, open && <ImpactDialog {...open} />];
}

function ImpactDialog({ classId, change, alwaysAsks = false, answer, ...question }: OpenQuestion) {
  const { t } = useTranslation(['courses', 'app', 'class']);
  const api = useInstructorApi();
  const call = classRoutes.previewImpact({ id: classId, body: change });
  // The ID keeps an earlier question's result from being shown.
  const query = useApiQuery([call.url, useId()], () => api(call), POLL_MS);
  const { data, problem } = query;
  const [send, decisionFailure] = useChanges(query.refresh);
  const count = data?.trainees.length;
  // Once there has been something to decide, only the instructor can confirm.
  const [isAsking, setAsking] = useState(alwaysAsks);
  if (!isAsking && (problem !== null || (count ?? 0) > 0)) setAsking(true);
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setSlow(true), QUIET_MS);
    return () => clearTimeout(timer);
  }, []);
  useEffect(() => {
    if (!isAsking && count === 0) answer(true);
  }, [isAsking, count, answer]);
  const [extending, setExtending] = useState<ApiError | 'busy' | null>(null);
  if (!isAsking && !isSlow) return null;
  const isBusy = extending === 'busy';
  const waiting = new Set(data && listWaitingRuns(data).map(({ id }) => id)).size;
  const letFinish = async () => {
    if (data === undefined) return;
    setExtending('busy');
    const failure = await extendWaitingRuns(api, data);
    setExtending(failure);
    if (failure === null) answer(true);
  };
  const table = data !== undefined && count !== 0 && <ImpactTable impact={data} send={send} />;
  return (
    <ModalDialog title={question.title} size="wide" onClose={() => isBusy || answer(false)}>
      <DialogBody isTextOnly>
        {typeof question.note === 'string' ? <p className="app-text">{question.note}</p> : question.note}
        <ApiErrorNotice problem={(isBusy ? null : extending) ?? decisionFailure ?? problem} />
        <p role="status">
          <strong>
            {count === undefined
              ? t('impact.loading')
              : count === 0
                ? t('impact.nobody')
                : t('impact.affected', { count })}
          </strong>
        </p>
        {waiting > 0 && (
          <p className="app-notice">
            {t('class:closing.waiting', { count: waiting, minutes: WAITING_EXTENSION_MS / 60_000 })}
          </p>
        )}
        {table && question.isProjected ? (
          <details>
            <summary>{t('impact.showNames')}</summary>
            {table}
          </details>
        ) : (
          table
        )}
      </DialogBody>
      <DialogActions>
        <ActionButton isDisabled={isBusy} onPress={() => answer(false)}>
          {t('app:shell.cancel')}
        </ActionButton>
        {question.actions}
        {waiting > 0 && (
          <ActionButton kind="primary" isDisabled={isBusy} onPress={() => void letFinish()}>
            {t('class:closing.letFinish')}
          </ActionButton>
        )}
        <ActionButton
          kind="danger"
          isDisabled={isBusy || (data === undefined && problem === null)}
          onPress={() => answer(true)}
        >
          {question.confirm}
        </ActionButton>
      </DialogActions>
    </ModalDialog>
  );
}
