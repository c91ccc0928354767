import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '#domain';
import { Button, Icon, TabPages } from '#ui';
import { useRegisterHelpTopic } from '../shared/help.ts';
import { type BackupContext, defaultDestination } from './backup-model.ts';
import { type BackupDraft, listBackupServers, SYSTEM_STATE_ID } from './backup-selection.ts';
import { BackupTab } from './backup-tab.tsx';
import { RestoreTab } from './restore-tab.tsx';
import { ScheduleTab } from './schedule-tab.tsx';
import { StoreJobBar } from './store-job-bar.tsx';
import type { StoreJobRef } from './store-jobs.ts';

export interface BackupTabsProps extends BackupContext {
  readonly tab: string;
  readonly onTab: (tab: string) => void;
  /** Submits the command and returns whether it was accepted. */
  readonly onStart: (command: Command) => boolean;
  readonly onShow: (job: StoreJobRef) => void;
  readonly onWizard: (wizard: 'asr' | 'backup') => void;
}

const emptyDraft: BackupDraft = { checkedIds: [], backupType: 'normal', destination: defaultDestination };

/** The tabs of Advanced Mode. The selection on the Backup tab is preserved when the user switches tabs. */
export function BackupTabs({
  tab,
  onTab,
  onStart,
  onShow,
  onWizard,
  ...context
}: BackupTabsProps): ReactNode {
  const { world, computer } = context;
  const { t } = useTranslation('consoles-backup');
  const [draft, setDraft] = useState(emptyDraft);
  const hasServers = listBackupServers(world, computer).length > 0;
  const backsUpStores =
    tab === 'schedule' || (tab === 'backup' && !draft.checkedIds.includes(SYSTEM_STATE_ID));
  const tabs = [
    { id: 'welcome', label: t('tabs.welcome'), content: <WelcomeTab onWizard={onWizard} onTab={onTab} /> },
    {
      id: 'backup',
      label: t('tabs.backup'),
      content: (
        <BackupTab
          {...context}
          draft={draft}
          onChange={setDraft}
          onStart={onStart}
          onScheduled={() => onTab('schedule')}
        />
      ),
    },
    {
      id: 'restore',
      label: t('tabs.restore'),
      content: <RestoreTab {...context} onStart={onStart} onShow={onShow} />,
    },
    ...(hasServers
      ? [{ id: 'schedule', label: t('tabs.schedule'), content: <ScheduleTab {...context} /> }]
      : []),
  ];
  return (
    <div className="k-tabs">
      <TabPages label={t('tabs.label')} selectedTab={tab} onSelectTab={onTab} tabs={tabs} />
      {hasServers ? <StoreJobBar world={world} computer={computer} onShow={onShow} /> : null}
      {hasServers && backsUpStores ? <StoreBackupHelp /> : null}
    </div>
  );
}

/** Makes F1 open the topic on store backups while this component is mounted. */
function StoreBackupHelp(): ReactNode {
  useRegisterHelpTopic('backup', { kind: 'databaseTask', id: 'backUp' });
  return null;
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
