import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClassRecord } from '#classroom';
import { ApiErrorNotice } from '../../api/api-error-notice.tsx';
import type { ApiError } from '../../api/api-request.ts';
import { RowButton } from '../../class/activity-item.tsx';
import { ModalDialog } from '../../shell/confirm-dialog.tsx';
import { download } from '../../shell/download.ts';
import { useInstructorApi } from '../instructor-api.ts';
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
  const { t } = useTranslation('courses');
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <RowButton label={t('archive.download')} subject={title} onClick={() => setOpen(true)} />
      {isOpen && <ArchiveDialog id={id} title={title} setOpen={setOpen} />}
    </>
  );
}

function ArchiveDialog(props: {
  readonly id: string;
  readonly title: string;
  readonly setOpen: (isOpen: boolean) => void;
}) {
  const { t } = useTranslation(['courses', 'app']);
  const { id, title, setOpen } = props;
  const api = useInstructorApi();
  const [progress, setProgress] = useState<{ readonly value: number; readonly max: number } | null>(null);
  const [problem, setProblem] = useState<ApiError | null>(null);
  useEffect(() => {
    const controller = new AbortController();
    const onProgress = (value: number, max: number) => setProgress({ value, max });
    void createArchive(api, id, { onProgress, signal: controller.signal })
      .then((archive) => {
        if (!archive.ok) return setProblem(archive.error);
        if (archive.value === null) return;
        download(`${title}.zip`, archive.value);
        setOpen(false);
      })
      .catch(() => setProblem({ code: 'failed', detail: '' }));
    return () => controller.abort();
  }, [api, id, title, setOpen]);
  return (
    <ModalDialog title={t('archive.creating')} onClose={() => setOpen(false)}>
      <div className="class-form">
        <p>{t('archive.about')}</p>
        {problem === null && <progress aria-label={t('archive.creating')} {...progress} />}
        <ApiErrorNotice problem={problem} />
        <button type="button" className="app-button" onClick={() => setOpen(false)}>
          {t('app:shell.cancel')}
        </button>
      </div>
    </ModalDialog>
  );
}
