import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { Button, Dialog, ProgressBar } from '#ui';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import { PropertyList } from '../shared/property-list.tsx';
import { getSetupProgress } from '../shared/setup-progress.ts';
import { formatWholeSeconds } from './backup-formats.ts';
import { type BackupContext, buildCancelCommand } from './backup-model.ts';
import { BackupReport, RestoreReport } from './store-job-reports.tsx';
import { findBackup, findStoreJob, type StoreJob, type StoreJobRef, toStoreJobRef } from './store-jobs.ts';

export interface StoreJobDialogProps extends BackupContext {
  readonly shown: StoreJobRef;
  readonly onClose: () => void;
}

/** Shows the progress of a store backup or restore, and then its report. Closing it does not stop the job. */
export function StoreJobDialog({
  shown,
  world,
  computer,
  commands,
  onClose,
}: StoreJobDialogProps): ReactNode {
  const { t } = useTranslation('consoles-backup');
  const [isConfirming, setConfirming] = useState(false);
  const job = findStoreJob(world, shown);
  const backup = findBackup(world, shown);
  if (job === undefined && backup === undefined) return null;
  const running = job?.state === 'running' ? job : undefined;
  const renderReport = () => {
    if (job?.jobKind === 'restoreStore') return <RestoreReport world={world} job={job} />;
    if (shown.kind !== 'backup' || backup === undefined) return null;
    return <BackupReport world={world} server={shown.server} backup={backup} />;
  };
  return (
    <Dialog
      title={t(running === undefined ? `report.title.${shown.kind}` : `progress.${shown.kind}`)}
      width={34}
      onClose={onClose}
      buttons={
        <>
          {running === undefined ? null : (
            <Button
              isDisabled={running.node !== computer.id}
              reason={t('progress.otherComputer', { node: world.entities.node[running.node]?.name })}
              onPress={() => setConfirming(true)}
            >
              {t('progress.cancel')}
            </Button>
          )}
          <Button isDefault onPress={onClose}>
            {t('progress.close')}
          </Button>
        </>
      }
    >
      {running === undefined ? renderReport() : <StoreJobProgress world={world} job={running} />}
      {isConfirming && running !== undefined ? (
        <ConfirmationBox
          title={t('title')}
          isConfirmDefault
          onConfirm={() => commands.submit(buildCancelCommand(world, computer, running))}
          onClose={() => setConfirming(false)}
        >
          {t(`progress.confirmCancel.${shown.kind}`)}
        </ConfirmationBox>
      ) : null}
    </Dialog>
  );
}

function StoreJobProgress({ world, job }: { world: World; job: StoreJob }): ReactNode {
  const { t } = useTranslation(['consoles-backup', 'consoles-cluadmin']);
  const { steps, fraction, remainingMs } = getSetupProgress(job, world.now);
  const node = world.entities.node[job.node]?.name ?? '';
  const step = steps.find(({ status }) => status === 'running');
  const stores =
    job.jobKind === 'restoreStore'
      ? [job.payload]
      : (findBackup(world, toStoreJobRef(job))?.stores ?? []).filter(({ problem }) => problem === undefined);
  return (
    <div className="k-stack">
      <PropertyList
        className="bk-facts"
        entries={[
          [t('column.server'), job.payload.server],
          [t('column.stores'), stores.map(({ store }) => store).join(', ') || '–'],
          [t('column.computer'), node],
          [t('column.status'), step === undefined ? '' : t(`consoles-cluadmin:step.${step.code}`, { node })],
          [t('progress.elapsed'), formatWholeSeconds(world.now - job.startedAt)],
          [t('progress.left'), formatWholeSeconds(remainingMs)],
        ]}
      />
      <ProgressBar label={t('progress.bar')} value={fraction} />
      <p className="k-note">{t('progress.background')}</p>
    </div>
  );
}
