import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { BackedUpStore, Command, ExchangeVirtualServer, StoreBackup, World } from '#domain';
import { getBackupState } from '#domain/selectors';
import { formatNumber } from '#i18n';
import { Button, type ListColumn, ListView } from '#ui';
import { formatMedia, formatTimestamp } from './backup-formats.ts';
import type { BackupContext } from './backup-model.ts';
import { RestoreStoreDialog } from './restore-store-dialog.tsx';
import type { StoreJobRef } from './store-jobs.ts';

export interface StoreRestoreProps extends BackupContext {
  readonly evs: ExchangeVirtualServer;
  /** Submits the command and returns whether it was accepted. */
  readonly onStart: (command: Command) => boolean;
  readonly onShow: (job: StoreJobRef) => void;
}

type BackupRow = StoreBackup & { readonly id: string };
type StoreRow = BackedUpStore & { readonly id: string };

const stateOverlays = { running: 'pending', completed: undefined, errors: 'error' } as const;

/** Lists a virtual server's backups, newest first, and the stores in the selected backup. */
export function StoreRestore({ evs, onStart, onShow, ...context }: StoreRestoreProps): ReactNode {
  const { t } = useTranslation('consoles-backup');
  const [backupId, setBackupId] = useState<string | null>(null);
  const [storeId, setStoreId] = useState<string | null>(null);
  const [restoring, setRestoring] = useState<{ backup: StoreBackup; entry: BackedUpStore } | null>(null);
  const backups = evs.backups.map((one) => ({ ...one, id: `${one.number}@${one.startedAt}` })).toReversed();
  const backup = backups.find(({ id }) => id === backupId) ?? backups[0];
  const stores = (backup?.stores ?? []).map((one) => ({ ...one, id: `${one.storageGroup}/${one.store}` }));
  const entry = stores.find(({ id }) => id === storeId);
  const show = (id: string | undefined) => {
    const row = backups.find((one) => one.id === id);
    if (row !== undefined)
      onShow({ kind: 'backup', server: evs.name, number: row.number, startedAt: row.startedAt });
  };
  const restore = (row: StoreRow | undefined) =>
    setRestoring(backup === undefined || row?.saved === undefined ? null : { backup, entry: row });
  return (
    <div className="bk-tab">
      <div className="bk-list">
        <ListView<BackupRow>
          label={t('restore.serverList', { server: evs.name })}
          columns={useBackupColumns(context.world)}
          rows={backups}
          fitsColumns
          icon={(row) => ({ name: 'storage', state: stateOverlays[getBackupState(row)] })}
          emptyText={t('restore.serverNone', { server: evs.name })}
          selectedId={backup?.id ?? null}
          onSelect={setBackupId}
          onOpen={show}
        />
      </div>
      <div className="bk-list is-short">
        <ListView<StoreRow>
          label={t('restore.storeList')}
          columns={useStoreColumns()}
          rows={stores}
          fitsColumns
          icon={({ problem }) => ({ name: 'mailbox', state: problem === undefined ? undefined : 'error' })}
          emptyText={t('restore.choose')}
          selectedId={entry?.id ?? null}
          onSelect={setStoreId}
          onOpen={(id) => restore(stores.find((one) => one.id === id))}
        />
      </div>
      <div className="bk-actions">
        <Button
          isDisabled={backup === undefined}
          reason={t('restore.choose')}
          onPress={() => show(backup?.id)}
        >
          {t('report.open')}
        </Button>
        <Button
          isDisabled={entry?.saved === undefined}
          reason={
            entry === undefined ? t('restore.chooseStore') : t('restore.notSaved', { store: entry.store })
          }
          onPress={() => restore(entry)}
        >
          {t('restore.start')}
        </Button>
      </div>
      {restoring === null ? null : (
        <RestoreStoreDialog
          {...context}
          {...restoring}
          evs={evs}
          onStart={onStart}
          onClose={() => setRestoring(null)}
        />
      )}
    </div>
  );
}

function useBackupColumns(world: World): readonly ListColumn<BackupRow>[] {
  const { t } = useTranslation('consoles-backup');
  return [
    {
      id: 'startedAt',
      label: t('column.started'),
      text: ({ startedAt }) => formatTimestamp(world, startedAt),
      sortBy: ({ startedAt }) => startedAt,
    },
    { id: 'type', label: t('column.type'), text: ({ backupType }) => t(`type.${backupType}`) },
    { id: 'result', label: t('column.result'), text: (row) => t(`report.state.${getBackupState(row)}`) },
    { id: 'media', label: t('restore.media'), text: ({ media }) => formatMedia(t, media) },
  ];
}

function useStoreColumns(): readonly ListColumn<StoreRow>[] {
  const { t } = useTranslation('consoles-backup');
  const describeContents = ({ saved, problem }: StoreRow) => {
    if (saved === undefined) return t(problem === undefined ? 'report.state.running' : 'report.notSaved');
    return saved.image === undefined
      ? t('report.logsOnly')
      : t('report.database', { size: formatNumber(saved.image.file.sizeMb) });
  };
  return [
    { id: 'store', label: t('column.store'), text: ({ store }) => store },
    { id: 'storageGroup', label: t('column.storageGroup'), text: ({ storageGroup }) => storageGroup },
    { id: 'contents', label: t('restore.contents'), text: describeContents },
  ];
}
