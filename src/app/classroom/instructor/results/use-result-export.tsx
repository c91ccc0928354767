import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ApiCall } from '#api';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { useRetry } from '../../../platform/api/use-polling.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { ModalDialog } from '../../../shell/controls/dialog.tsx';
import { useInstructorApi } from '../data/instructor-api.ts';

/** An export that takes less time than this shows no dialog box. */
const DIALOG_DELAY_MS = 700;

interface ExportStatus {
  /** `most` is the highest number of pending results so far. */
  readonly pending?: { readonly count: number; readonly most: number; readonly exportNow: () => void };
  readonly problem?: ApiError;
  /** Loads the results again. Present while some are pending. */
  readonly reload?: () => Promise<void>;
}

/**
 * Returns a function that loads the latest results, waits until none is pending and passes them to `save`, and the
 * dialog box that shows its progress.
 */
export function useResultExport<T>(
  call: ApiCall<T>,
  countPending: (results: T) => number,
): readonly [(save: (results: T) => unknown) => void, ReactNode] {
  const api = useInstructorApi();
  const [status, setStatus] = useState<ExportStatus | null>(null);
  const running = useRef<AbortController | null>(null);
  useEffect(() => () => running.current?.abort(), []);
  const stop = () => {
    running.current?.abort();
    setStatus(null);
  };
  const start = async (save: (results: T) => unknown) => {
    stop();
    running.current = new AbortController();
    const { signal } = running.current;
    setTimeout(() => signal.aborted || setStatus((known) => known ?? {}), DIALOG_DELAY_MS);
    const finish = async (results: T) => {
      stop();
      try {
        await save(results);
      } catch {
        setStatus({ problem: { code: 'failed', detail: '' } });
      }
    };
    let most = 0;
    const load = async (): Promise<void> => {
      const response = await api(call);
      if (signal.aborted) return;
      if (!response.ok) return setStatus({ problem: response.error });
      const count = countPending(response.value);
      if (count === 0) return finish(response.value);
      most = Math.max(most, count);
      setStatus({ pending: { count, most, exportNow: () => void finish(response.value) }, reload: load });
    };
    await load();
  };
  useRetry(status?.reload !== undefined, () => status?.reload?.());
  return [(save) => void start(save), status && <ExportDialog {...status} onClose={stop} />];
}

function ExportDialog({ pending, problem, onClose }: ExportStatus & { readonly onClose: () => void }) {
  const { t } = useTranslation(['grading', 'app']);
  const progress = pending && { value: pending.most - pending.count, max: pending.most };
  return (
    <ModalDialog title={t('pending.title')} onClose={onClose}>
      <div className="class-form">
        {problem === undefined && (
          <>
            <p role="status">
              {pending ? t('pending.count', { count: pending.count }) : t('pending.loading')}
            </p>
            <progress aria-label={t('pending.title')} {...progress} />
          </>
        )}
        {pending && <p className="class-quiet">{t('pending.aboutNow')}</p>}
        <ApiErrorNotice problem={problem ?? null} />
        <div className="app-row">
          <ActionButton onPress={onClose}>{t('app:shell.cancel')}</ActionButton>
          {pending && <ActionButton onPress={pending.exportNow}>{t('pending.now')}</ActionButton>}
        </div>
      </div>
    </ModalDialog>
  );
}
