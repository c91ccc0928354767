import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerNode, Job, World } from '#domain';
import { findLatestAsrSet } from '#domain/selectors';
import { formatClock, formatDuration } from '#i18n';
import { Button, Dialog, MessageBox } from '#ui';
import { formatDate } from '../shared/calendar.ts';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import { SetupProgressPage } from '../shared/setup-progress-page.tsx';
import { buildCancelCommand } from './backup-model.ts';

export interface BackupJobDialogProps extends ConsoleDialogProps {
  readonly job: Job;
  readonly computer: ComputerNode;
  readonly world: World;
}

/** Shows a job's progress and then prompts for the ASR floppy disk or a restart, if required. */
export function BackupJobDialog(props: BackupJobDialogProps): ReactNode {
  const { job, computer, world, commands, onClose } = props;
  const { t } = useTranslation(['consoles-backup', 'consoles-cluadmin']);
  const node = computer.name;
  if (job.state === 'done' && job.jobKind === 'restoreSystemState')
    return (
      <ConfirmationBox
        kind="question"
        title={t('title')}
        onConfirm={() => commands.submit({ type: 'restartComputer', node })}
        onClose={onClose}
      >
        {t('progress.restart')}
      </ConfirmationBox>
    );
  if (job.state === 'done' && job.jobKind === 'backUpNode' && job.payload.kind === 'asr')
    return <AsrFloppyPrompt {...props} />;
  const isBackup = job.jobKind === 'backUpNode';
  const isRunning = job.state === 'running';
  return (
    <Dialog
      title={t(isBackup ? 'progress.backup' : 'progress.restore')}
      width={30}
      onClose={onClose}
      buttons={
        <>
          {isRunning && isBackup ? (
            <Button onPress={() => commands.submit(buildCancelCommand(world, computer, job))}>
              {t('progress.cancel')}
            </Button>
          ) : null}
          <Button isDefault onPress={onClose}>
            {t('progress.close')}
          </Button>
        </>
      }
    >
      {isRunning ? (
        <SetupProgressPage
          job={job}
          now={world.now}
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

/**
 * Prompts for a blank floppy disk, writes it and shows its label. If the user cancels, warns that the ASR set
 * is incomplete.
 */
export function AsrFloppyPrompt({
  computer,
  world,
  commands,
  onClose,
}: Omit<BackupJobDialogProps, 'job'>): ReactNode {
  const { t, i18n } = useTranslation('consoles-backup');
  const [answer, setAnswer] = useState<'written' | 'skipped' | null>(null);
  if (answer === null) {
    return (
      <MessageBox
        kind="info"
        title={t('title')}
        buttons={['ok', 'cancel']}
        onAnswer={(button) => {
          const isWritten =
            button === 'ok' && commands.submit({ type: 'writeRecoveryFloppy', node: computer.name }).ok;
          setAnswer(isWritten ? 'written' : 'skipped');
        }}
      >
        {t('floppy.insert')}
      </MessageBox>
    );
  }
  const set = findLatestAsrSet(computer);
  const at = set === undefined ? 0 : set.madeAt;
  const date = `${formatDate(world.startsAtMs, at, i18n.language)} ${formatClock(world.startsAtMs + at)}`;
  return (
    <MessageBox kind={answer === 'written' ? 'info' : 'warning'} title={t('title')} onAnswer={onClose}>
      {answer === 'written' ? t('floppy.label', { node: computer.name, date }) : t('floppy.skipped')}
    </MessageBox>
  );
}
