import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClassRecord } from '#classroom';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { useRetry } from '../../../platform/api/use-polling.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { DialogActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { download } from '../../../shell/download.ts';
import { RowButton } from '../../trainee/activity-item.tsx';
import { useInstructorApi } from '../data/instructor-api.ts';
import { createArchive } from './create-archive.ts';

/** Downloads the archive of a class, course or exam session, and shows the progress. */
export function ArchiveButton({
  record: {
    id,
    settings: { title },
  },
}: {
  readonly record: ClassRecord;
}) {
  const { t } = useTranslation('archive');
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <RowButton label={t('download')} subject={title} onClick={() => setOpen(true)} />
      {isOpen && <ArchiveDialog id={id} title={title} setOpen={setOpen} />}
    </>
  );
}

export function ArchiveDialog(props: {
  readonly id: string;
  readonly title: string;
  readonly setOpen: (isOpen: boolean) => void;
}) {
  const { t } = useTranslation(['archive', 'app', 'grading', 'class']);
  const { id, title, setOpen } = props;
  const api = useInstructorApi();
  const [progress, setProgress] = useState<{ readonly value: number; readonly max: number } | null>(null);
  const [problem, setProblem] = useState<ApiError | null>(null);
  const [pending, setPending] = useState(0);
  const [isTooLarge, setTooLarge] = useState(false);
  // The button stays during a retry, so that it keeps the focus.
  const [hasRetried, setRetried] = useState(false);
  const retry = () => {
    setRetried(true);
    setPending(0);
    setProblem(null);
  };
  const create = useRef<() => Promise<void>>(null);
  useEffect(() => {
    if (problem !== null) return;
    const controller = new AbortController();
    const onProgress = (value: number, max: number) => setProgress({ value, max });
    create.current = () =>
      createArchive(api, id, { onProgress, onPending: setPending, signal: controller.signal })
        .then((archive) => {
          if (!archive.ok) return setProblem(archive.error);
          if (archive.value === null) return;
          download(`${title}.zip`, archive.value.file);
          if (archive.value.isLoadable) setOpen(false);
          else setTooLarge(true);
        })
        .catch(() => setProblem({ code: 'failed', detail: '' }));
    void create.current();
    return () => controller.abort();
  }, [api, id, title, setOpen, problem]);
  useRetry(pending > 0 && problem === null, () => create.current?.());
  return (
    <ModalDialog title={t(problem === null ? 'creating' : 'notCreated')} onClose={() => setOpen(false)}>
      <div className="class-form">
        <p role="status">
          {pending > 0
            ? t('grading:pending.count', { count: pending })
            : t(isTooLarge ? 'notLoadable' : 'about')}
        </p>
        {problem === null && !isTooLarge && <progress aria-label={t('creating')} {...progress} />}
        <ApiErrorNotice problem={problem} />
        <DialogActions>
          <ActionButton onPress={() => setOpen(false)}>
            {t(isTooLarge ? 'close' : 'app:shell.cancel')}
          </ActionButton>
          {(problem !== null || hasRetried) && (
            <ActionButton kind="primary" isDisabled={problem === null} onPress={retry}>
              {t('class:join.again')}
            </ActionButton>
          )}
        </DialogActions>
      </div>
    </ModalDialog>
  );
}
