import type { TFunction } from 'i18next';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, ComputerNode, Job, Verdict, World } from '#domain';
import { findNodeByName } from '#domain/selectors';
import {
  Button,
  ConsoleFrame,
  Icon,
  type MenuEntry,
  StatusBar,
  TabPages,
  useCloseWindow,
  useSetWindowTitle,
} from '#ui';
import { ActionMenuBar } from '../shared/action-menu-bar.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { findLatestJob } from '../shared/setup-progress.ts';
import { type CommandRunner, useCommands } from '../shared/use-commands.tsx';
import { AsrFloppyPrompt, BackupJobDialog } from './backup-job-dialog.tsx';
import { BackupTab } from './backup-tab.tsx';
import { BackupWizard } from './backup-wizard.tsx';
import { RecreateFloppyDialog } from './recreate-floppy-dialog.tsx';
import { RestoreTab } from './restore-tab.tsx';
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
  const [mode, setMode] = useState<'wizard' | 'advanced'>(job?.state === 'running' ? 'advanced' : 'wizard');
  const [watched, setWatched] = useState<string | null>(job?.state === 'running' ? job.id : null);
  const [dialog, setDialog] = useState<BackupDialog | null>(null);
  const [tab, setTab] = useState('welcome');
  if (computer === undefined) return null;
  const start = (command: Command): boolean => {
    if (!commands.submit(command).ok) return false;
    setWatched(findLatestJob(session.frame().world, computer, backupJobKinds)?.id ?? null);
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
  const tools = toolsMenu(t, commands.query({ type: 'writeRecoveryFloppy', node }), {
    onDialog: setDialog,
    onWizardMode: () => setMode('wizard'),
  });
  const context = { world, computer, commands };
  return (
    <ConsoleFrame
      menuBar={<BackupMenuBar tools={tools} onBackup={() => setTab('backup')} />}
      statusBar={<StatusBar parts={[t('status', { node })]} />}
    >
      <Tabs {...context} tab={tab} onTab={setTab} onStart={start} onWizard={setDialog} />
      <Dialogs dialog={dialog} {...context} onFinish={start} onClose={() => setDialog(null)} />
      {job !== null && job.id === watched ? (
        <BackupJobDialog job={job} {...context} onClose={() => setWatched(null)} />
      ) : null}
    </ConsoleFrame>
  );
}

function BackupMenuBar({
  tools,
  onBackup,
}: {
  tools: readonly MenuEntry[];
  onBackup: () => void;
}): ReactNode {
  const { t } = useTranslation('consoles-backup');
  return (
    <ActionMenuBar
      id="job"
      label={t('menu.job')}
      exitLabel={t('menu.exit')}
      entries={[{ id: 'backup', label: t('menu.backup'), onAction: onBackup }]}
      others={[{ id: 'tools', label: t('menu.tools'), entries: tools }]}
    />
  );
}

/** Builds the Tools menu for Advanced Mode. */
function toolsMenu(
  t: TFunction<'consoles-backup'>,
  floppy: Verdict,
  on: { onDialog: (dialog: BackupDialog) => void; onWizardMode: () => void },
): readonly MenuEntry[] {
  return [
    { id: 'asr', label: t('menu.asr'), onAction: () => on.onDialog('asr') },
    {
      id: 'floppy',
      label: t('menu.floppy'),
      isDisabled: !floppy.ok,
      reason: getRejectionMessage(floppy),
      onAction: () => on.onDialog('floppy'),
    },
    { id: 'recreate', label: t('menu.recreate'), onAction: () => on.onDialog('recreate') },
    { id: 'line', kind: 'separator' },
    { id: 'wizard', label: t('menu.wizardMode'), onAction: on.onWizardMode },
  ];
}

interface DialogsProps {
  readonly dialog: BackupDialog | null;
  readonly world: World;
  readonly computer: ComputerNode;
  readonly commands: CommandRunner;
  readonly onFinish: (command: Command) => boolean;
  readonly onClose: () => void;
}

function Dialogs({ dialog, world, computer, commands, onFinish, onClose }: DialogsProps): ReactNode {
  if (dialog === null) return null;
  if (dialog === 'floppy')
    return <AsrFloppyPrompt computer={computer} world={world} commands={commands} onClose={onClose} />;
  const { name } = computer;
  if (dialog === 'recreate')
    return <RecreateFloppyDialog node={name} world={world} commands={commands} onClose={onClose} />;
  return (
    <BackupWizard variant={dialog} node={name} commands={commands} onFinish={onFinish} onCancel={onClose} />
  );
}

interface TabsProps {
  readonly world: World;
  readonly computer: ComputerNode;
  readonly commands: CommandRunner;
  readonly tab: string;
  readonly onTab: (tab: string) => void;
  readonly onStart: (command: Command) => void;
  readonly onWizard: (wizard: 'asr' | 'backup') => void;
}

function Tabs({ world, computer, commands, tab, onTab, onStart, onWizard }: TabsProps): ReactNode {
  const { t } = useTranslation('consoles-backup');
  const tabs = [
    { id: 'welcome', label: t('tabs.welcome'), content: <WelcomeTab onWizard={onWizard} onTab={onTab} /> },
    {
      id: 'backup',
      label: t('tabs.backup'),
      content: <BackupTab node={computer.name} commands={commands} onStart={onStart} />,
    },
    {
      id: 'restore',
      label: t('tabs.restore'),
      content: <RestoreTab world={world} computer={computer} commands={commands} onStart={onStart} />,
    },
  ];
  return (
    <div className="k-tabs">
      <TabPages label={t('tabs.label')} selectedTab={tab} onSelectTab={onTab} tabs={tabs} />
    </div>
  );
}

function WelcomeTab({
  onWizard,
  onTab,
}: {
  onWizard: (wizard: 'asr' | 'backup') => void;
  onTab: (tab: string) => void;
}): ReactNode {
  const { t } = useTranslation('consoles-backup');
  const choices = [
    { id: 'backup', icon: 'storage', run: () => onWizard('backup') },
    { id: 'restore', icon: 'refresh', run: () => onTab('restore') },
    { id: 'asr', icon: 'wizard', run: () => onWizard('asr') },
  ] as const;
  return (
    <div className="bk-tab">
      <p className="bk-heading">{t('welcome.heading')}</p>
      {choices.map(({ id, icon, run }) => (
        <div className="bk-choice" key={id}>
          <Button onPress={run}>
            <Icon name={icon} /> {t(`welcome.${id}`)}
          </Button>
          <p>{t(`welcome.${id}Hint`)}</p>
        </div>
      ))}
    </div>
  );
}
