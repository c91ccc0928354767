import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { classRoutes, type ResponseOf } from '#api';
import { ARCHIVE_LIMITS_MB } from '#classroom';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { formatApiError } from '../../../platform/api/error-text.ts';
import { hrefOf } from '../../../platform/routes/route.ts';
import { ActionButton, LinkButton } from '../../../shell/controls/button.tsx';
import { DialogActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { FileButton } from '../../../shell/controls/file-button.tsx';
import { getDashboardRoute } from '../dashboard-route.ts';
import { useInstructorApi } from '../data/instructor-api.ts';
import { readArchive } from './read-archive.ts';
import { formatExpiry } from './retention-controls.tsx';

type Status =
  | {
      readonly step: 'reading' | 'storing';
      readonly progress?: { readonly value: number; readonly max: number };
    }
  | { readonly step: 'failed'; readonly problem: ApiError }
  | ({ readonly step: 'loaded' } & ResponseOf<typeof classRoutes.loadArchive>);

const ARCHIVE_ERRORS = ['archiveDamaged', 'archiveTooNew', 'severalArchives', 'tooLong', 'noLevel'] as const;

/** Loads an archive that the instructor selects, and shows the progress and the outcome. */
export function LoadArchiveButton({ onLoaded }: { readonly onLoaded: () => unknown }) {
  const { t } = useTranslation(['archive', 'app']);
  const api = useInstructorApi();
  const [status, setStatus] = useState<Status | null>(null);
  const load = async (file: File) => {
    setStatus({ step: 'reading' });
    const body = await readArchive(file, (value, max) =>
      setStatus({ step: 'reading', progress: { value, max } }),
    );
    setStatus({ step: 'storing' });
    const response = body.ok ? await api(classRoutes.loadArchive({ body: body.value })) : body;
    await onLoaded();
    setStatus(
      response.ok ? { step: 'loaded', ...response.value } : { step: 'failed', problem: response.error },
    );
  };
  // Closing the dialog does not stop the loading, and the dialog returns with the outcome.
  const close = () => setStatus(null);
  return (
    <>
      <FileButton accept={['.zip', '.json']} onSelect={([file]) => void load(file)}>
        {t('load')}
      </FileButton>
      {status !== null && (
        <ModalDialog title={t('load')} onClose={close}>
          <div className="class-form">
            <div className="class-form" role="status">
              <LoadStatus status={status} />
            </div>
            <DialogActions>
              <ActionButton onPress={close}>{t('close')}</ActionButton>
              {status.step === 'loaded' && (
                <LinkButton kind="primary" href={hrefOf(getDashboardRoute(status.class))}>
                  {t('open')}
                </LinkButton>
              )}
            </DialogActions>
          </div>
        </ModalDialog>
      )}
    </>
  );
}

function LoadStatus({ status }: { readonly status: Status }) {
  const { t } = useTranslation('archive');
  const { t: translateClass } = useTranslation('class');
  if (status.step === 'failed') {
    const { problem } = status;
    const code = ARCHIVE_ERRORS.find((one) => one === problem.code);
    return (
      <p className="app-notice" data-kind="error">
        {code
          ? t(`error.${code}`, { ...ARCHIVE_LIMITS_MB, detail: problem.detail })
          : formatApiError(problem, translateClass)}
      </p>
    );
  }
  if (status.step !== 'loaded')
    return (
      <>
        <p>{t(status.step)}</p>
        <progress key={status.step} aria-label={t(status.step)} {...status.progress} />
      </>
    );
  const { pin, settings } = status.class;
  return (
    <>
      <p>{t(status.isNew ? 'loaded' : 'alreadyLoaded', { title: settings.title, pin })}</p>
      {status.isNew && <p>{t(settings.course ? 'courseAccess' : 'classAccess')}</p>}
      <p className="class-quiet">{formatExpiry(status.class)}</p>
    </>
  );
}
