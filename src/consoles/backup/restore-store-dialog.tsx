import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { BackedUpStore, Command, ExchangeVirtualServer, StoreBackup } from '#domain';
import { driveLetterOfPath, findStoreByName } from '#domain/selectors';
import { CheckBox, FormDialog, TextField } from '#ui';
import { PropertyList } from '../shared/property-list.tsx';
import { getRejectionMessage, warningTexts } from '../shared/reason-text.ts';
import { WarningList } from '../shared/warning-list.tsx';
import { formatTimestamp } from './backup-formats.ts';
import type { BackupContext } from './backup-model.ts';
import { RejectionMessage } from './rejection-message.tsx';

export interface RestoreStoreDialogProps extends BackupContext {
  readonly evs: ExchangeVirtualServer;
  readonly backup: StoreBackup;
  readonly entry: BackedUpStore;
  readonly onStart: (command: Command) => boolean;
  readonly onClose: () => void;
}

/**
 * The Restoring Database Store dialog (D-37, D-38, D-43). As in the real product, it does not mention that a
 * recovery storage group would receive the restore (D-54).
 */
export function RestoreStoreDialog(props: RestoreStoreDialogProps): ReactNode {
  const { world, evs, backup, entry, onClose } = props;
  const { t } = useTranslation('consoles-backup');
  const database = findStoreByName(evs, entry.storageGroup, entry.store)?.store.database;
  const [folder, setFolder] = useState(
    database === undefined ? '' : `${driveLetterOfPath(database)}:\\Restore`,
  );
  const [lastRestoreSet, setLastRestoreSet] = useState(false);
  const [mounts, setMounts] = useState(false);
  const mountAfterRestore = lastRestoreSet && mounts;
  const command: Command = {
    type: 'restoreStore',
    node: props.computer.name,
    server: evs.name,
    storageGroup: entry.storageGroup,
    store: entry.store,
    backup: backup.number,
    folder: folder.trim().replace(/(?<!:)\\$/, ''),
    lastRestoreSet,
    mountAfterRestore,
  };
  const result = props.commands.query(command);
  const blocked = folder.trim() === '' ? t('restoreStore.noFolder') : getRejectionMessage(result);
  return (
    <FormDialog
      title={t('restoreStore.title')}
      width={32}
      blockedReason={blocked}
      onOk={() => props.onStart(command) && onClose()}
      onCancel={onClose}
    >
      <div className="k-stack">
        <PropertyList
          className="bk-facts"
          entries={[
            [t('restoreStore.server'), evs.name],
            [t('column.store'), entry.store],
            [
              t('restoreStore.backup'),
              `${t(`type.${backup.backupType}`)}, ${formatTimestamp(world, backup.startedAt)}`,
            ],
          ]}
        />
        <TextField label={t('restoreStore.folder')} value={folder} maxLength={260} onChange={setFolder} />
        <div className="k-component">
          <CheckBox isChecked={lastRestoreSet} onChange={setLastRestoreSet}>
            {t('restoreStore.last')}
          </CheckBox>
          <p className="k-note">{t('restoreStore.lastHint')}</p>
        </div>
        <CheckBox
          isChecked={mountAfterRestore}
          isDisabled={!lastRestoreSet}
          reason={t('restoreStore.needsLast')}
          onChange={setMounts}
        >
          {t('restoreStore.mount')}
        </CheckBox>
        <WarningList texts={warningTexts(result)} />
        <RejectionMessage text={blocked} />
      </div>
    </FormDialog>
  );
}
