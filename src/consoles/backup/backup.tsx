import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, Job } from '#domain';
import { findNodeByName, runningJobs } from '#domain/selectors';
import {
  ConsoleFrame,
  type MenuEntry,
  StatusBar,
  useCloseWindow,
  useRetainedState,
  useSetWindowTitle,
} from '#ui';
import { ActionMenuBar } from '../shared/action-menu-bar.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { findLatestJob } from '../shared/setup-progress.ts';
import { useCommands } from '../shared/use-commands.tsx';
import { AsrFloppyPrompt, BackupJobDialog } from './backup-job-dialog.tsx';
import { BackupTabs } from './backup-tabs.tsx';
import { BackupWizard } from './backup-wizard.tsx';
import { RecreateFloppyDialog } from './recreate-floppy-dialog.tsx';
import { StoreJobDialog } from './store-job-dialog.tsx';
import { isStoreJob, type StoreJobRef, toStoreJobRef } from './store-jobs.ts';
import '../shared/windows-consoles.css';
import './backup.css';

type BackupDialog = 'asr' | 'backup' | 'floppy' | 'recreate';

const backupJobKinds: readonly Job['jobKind'][] = ['backUpNode', 'restoreSystemState'];

/** The Backup utility. It starts in wizard mode and can switch to the tabbed Advanced Mode. */
export function BackupConsole({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-backup');
  useSetWindowTitle(t('title'));
  const close = useCloseWindow();
  const commands = useCommands(session);
  const computer = findNodeByName(world, node);
  const job = computer === undefined ? null : findLatestJob(world, computer, backupJobKinds);
  const isBusy =
    job?.state === 'running' || (computer !== undefined && runningJobs(world, computer).some(isStoreJob));
  const [mode, setMode] = useRetainedState<'wizard' | 'advanced'>('mode', isBusy ? 'advanced' : 'wizard');
  const [watched, setWatched] = useRetainedState<string | null>(
    'watched',
    job?.state === 'running' ? job.id : null,
  );
  const [shown, setShown] = useRetainedState<StoreJobRef | null>('shown', null);
  const [dialog, setDialog] = useRetainedState<BackupDialog | null>('dialog', null);
  const [tab, setTab] = useRetainedState('tab', 'welcome');
  if (computer === undefined) return null;
  const start = (command: Command): boolean => {
    if (!commands.submit(command).ok) return false;
    const started = runningJobs(session.frame().world, computer).at(-1);
    if (started !== undefined && isStoreJob(started)) setShown(toStoreJobRef(started));
    else setWatched(started?.id ?? null);
    setMode('advanced');
    setDialog(null);
    return true;
  };
  if (mode === 'wizard') {
    return (
      <BackupWizard
        variant="backup"
        node={node}
        commands={commands}
        presentation="window"
        onFinish={start}
        onCancel={close}
        onAdvanced={() => setMode('advanced')}
      />
    );
  }
  const floppy = commands.query({ type: 'writeRecoveryFloppy', node });
  const tools: readonly MenuEntry[] = [
    { id: 'asr', label: t('menu.asr'), onAction: () => setDialog('asr') },
    {
      id: 'floppy',
      label: t('menu.floppy'),
      isDisabled: !floppy.ok,
      reason: getRejectionMessage(floppy),
      onAction: () => setDialog('floppy'),
    },
    { id: 'recreate', label: t('menu.recreate'), onAction: () => setDialog('recreate') },
    { id: 'line', kind: 'separator' },
    { id: 'wizard', label: t('menu.wizardMode'), onAction: () => setMode('wizard') },
  ];
  const context = { world, computer, commands };
  const closeDialog = () => setDialog(null);
  return (
    <ConsoleFrame
      menuBar={
        <ActionMenuBar
          id="job"
          label={t('menu.job')}
          exitLabel={t('menu.exit')}
          entries={[{ id: 'backup', label: t('menu.backup'), onAction: () => setTab('backup') }]}
          others={[{ id: 'tools', label: t('menu.tools'), entries: tools }]}
        />
      }
      statusBar={<StatusBar parts={[t('status', { node })]} />}
    >
      <BackupTabs
        {...context}
        tab={tab}
        onTab={setTab}
        onStart={start}
        onShow={setShown}
        onWizard={setDialog}
      />
      {dialog === 'floppy' ? <AsrFloppyPrompt {...context} onClose={closeDialog} /> : null}
      {dialog === 'recreate' ? (
        <RecreateFloppyDialog node={computer.name} world={world} commands={commands} onClose={closeDialog} />
      ) : null}
      {dialog === 'asr' || dialog === 'backup' ? (
        <BackupWizard
          variant={dialog}
          node={computer.name}
          commands={commands}
          onFinish={start}
          onCancel={closeDialog}
        />
      ) : null}
      {job !== null && job.id === watched ? (
        <BackupJobDialog job={job} {...context} onClose={() => setWatched(null)} />
      ) : null}
      {shown === null ? null : <StoreJobDialog shown={shown} {...context} onClose={() => setShown(null)} />}
    </ConsoleFrame>
  );
}
