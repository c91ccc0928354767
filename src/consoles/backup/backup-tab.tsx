import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '#domain';
import { formatDuration } from '#i18n';
import { Button } from '#ui';
import { getRejectionMessage } from '../shared/reason-text.ts';
import {
  type BackupContext,
  buildBackupCommand,
  combineResults,
  defaultDestination,
} from './backup-model.ts';
import { BackupOptions } from './backup-options.tsx';
import {
  type BackupDraft,
  buildSelectionTree,
  getDefaultStoreFile,
  listBackupServers,
  listCheckedStores,
  SYSTEM_STATE_ID,
  toBackupSelection,
} from './backup-selection.ts';
import { RejectionMessage } from './rejection-message.tsx';
import { ScheduleDialog } from './schedule-dialog.tsx';

export interface BackupTabProps extends BackupContext {
  readonly draft: BackupDraft;
  readonly onChange: (draft: BackupDraft) => void;
  readonly onStart: (command: Command) => void;
  readonly onScheduled: () => void;
}

/** The Backup tab in Advanced Mode, which backs up the System State and Exchange stores (D-10). */
export function BackupTab({ draft, onChange, onStart, onScheduled, ...context }: BackupTabProps): ReactNode {
  const { world, computer, commands } = context;
  const { t } = useTranslation('consoles-backup');
  const [isScheduling, setScheduling] = useState(false);
  const available = listBackupServers(world, computer);
  const listServers = (one: BackupDraft) => available.filter((evs) => listCheckedStores(evs, one).length > 0);
  const servers = listServers(draft);
  const hasSystemState = draft.checkedIds.includes(SYSTEM_STATE_ID);
  const node = computer.name;
  const backups: readonly Command[] = [
    ...(hasSystemState ? [buildBackupCommand(node, 'systemState', draft.destination)] : []),
    ...servers.map(
      (evs): Command => ({ type: 'backUpStores', node, server: evs.name, ...toBackupSelection(evs, draft) }),
    ),
  ];
  const result = combineResults(backups.map(commands.query));
  const blocked = backups.length === 0 ? t('backupTab.nothing') : getRejectionMessage(result);
  const canSchedule = servers.length > 0 && !hasSystemState;
  // The proposed file name follows the selection until the user changes it.
  const getProposedPath = (one: BackupDraft) =>
    listServers(one).length > 0 ? getDefaultStoreFile(world) : defaultDestination.path;
  const change = (next: BackupDraft) => {
    const isProposed = next.destination.path === getProposedPath(draft);
    onChange(
      isProposed ? { ...next, destination: { ...next.destination, path: getProposedPath(next) } } : next,
    );
  };
  return (
    <div className="bk-tab">
      <BackupOptions
        nodes={buildSelectionTree(t, world, computer)}
        draft={draft}
        onChange={change}
        hasStores={available.length > 0}
        result={result}
      />
      {hasSystemState ? <p className="k-note">{t('backupTab.hint')}</p> : null}
      <RejectionMessage text={getRejectionMessage(result)} />
      <div className="bk-actions">
        {result.ok && backups.length > 0 ? (
          <p>{t('backupTab.estimate', { time: formatDuration((result.simSeconds ?? 0) * 1000) })}</p>
        ) : null}
        {available.length === 0 ? null : (
          <Button
            isDisabled={!canSchedule}
            reason={t('backupTab.storesOnly')}
            onPress={() => setScheduling(true)}
          >
            {t('backupTab.schedule')}
          </Button>
        )}
        <Button isDisabled={blocked !== ''} reason={blocked} onPress={() => backups.forEach(onStart)}>
          {t('backupTab.start')}
        </Button>
      </div>
      {isScheduling ? (
        <ScheduleDialog
          {...context}
          servers={servers}
          draft={draft}
          onSaved={onScheduled}
          onClose={() => setScheduling(false)}
        />
      ) : null}
    </div>
  );
}
