import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Job } from '#domain';
import { formatDuration } from '#i18n';
import { Button, Dialog } from '#ui';
import { SetupProgressPage } from '../shared/setup-progress-page.tsx';

export interface BackupProgressDialogProps {
  readonly job: Job;
  readonly node: string;
  readonly now: number;
  /** Cancels the job. A backup can be canceled, but a restore cannot. */
  readonly onCancel: () => void;
  readonly onClose: () => void;
}

/** Shows the progress of a backup or restore. The job continues if the dialog is closed. */
export function BackupProgressDialog({
  job,
  node,
  now,
  onCancel,
  onClose,
}: BackupProgressDialogProps): ReactNode {
  const { t } = useTranslation(['consoles-backup', 'consoles-cluadmin']);
  const isBackup = job.jobKind === 'backUpNode';
  const isRunning = job.state === 'running';
  return (
    <Dialog
      title={t(isBackup ? 'progress.backup' : 'progress.restore')}
      width={30}
      onClose={onClose}
      buttons={
        <>
          {isRunning && isBackup ? <Button onPress={onCancel}>{t('progress.cancel')}</Button> : null}
          <Button isDefault onPress={onClose}>
            {t('progress.close')}
          </Button>
        </>
      }
    >
      {isRunning ? (
        <SetupProgressPage
          job={job}
          now={now}
          listLabel={t('progress.steps')}
          barLabel={t('progress.bar')}
          stepText={(code) => t(`consoles-cluadmin:step.${code}`, { node })}
          remainingText={(ms) => t('progress.remaining', { time: formatDuration(ms) })}
          note={t('progress.background')}
        />
      ) : (
        <p role="status">{t(job.state === 'done' ? 'progress.done' : 'progress.failed')}</p>
      )}
    </Dialog>
  );
}
