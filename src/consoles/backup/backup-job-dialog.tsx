import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerNode, Job, World } from '#domain';
import { findLatestAsrSet } from '#domain/selectors';
import { formatClock } from '#i18n';
import { MessageBox } from '#ui';
import { formatDate } from '../shared/calendar.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { buildCancelCommand } from './backup-model.ts';
import { BackupProgressDialog } from './backup-progress.tsx';
import { YesNoPrompt } from './yes-no-prompt.tsx';

export interface BackupJobDialogProps {
  readonly job: Job;
  readonly computer: ComputerNode;
  readonly world: World;
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}

/** Shows a job's progress and then prompts for the ASR floppy disk or a restart, if required. */
export function BackupJobDialog(props: BackupJobDialogProps): ReactNode {
  const { job, computer, commands, onClose } = props;
  if (job.state === 'done' && job.jobKind === 'restoreSystemState') return <RestartPrompt {...props} />;
  if (job.state === 'done' && job.jobKind === 'backUpNode' && job.payload.kind === 'asr')
    return <AsrFloppyPrompt {...props} />;
  return (
    <BackupProgressDialog
      job={job}
      node={computer.name}
      now={props.world.now}
      onCancel={() => void commands.submit(buildCancelCommand(props.world, computer, job))}
      onClose={onClose}
    />
  );
}

function RestartPrompt({ computer, commands, onClose }: BackupJobDialogProps): ReactNode {
  const { t } = useTranslation('consoles-backup');
  return (
    <YesNoPrompt
      question={t('progress.restart')}
      onYes={() => void commands.submit({ type: 'restartComputer', node: computer.name })}
      onClose={onClose}
    />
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
