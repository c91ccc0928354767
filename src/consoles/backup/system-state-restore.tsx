import type { TFunction } from 'i18next';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, World } from '#domain';
import { Button, type ListColumn, ListView } from '#ui';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { formatMedia, formatTimestamp } from './backup-formats.ts';
import {
  type BackupContext,
  type BackupSetRow,
  getBackupContents,
  listBackupSetRows,
} from './backup-model.ts';

export interface SystemStateRestoreProps extends BackupContext {
  readonly onStart: (command: Command) => void;
}

/** Lists this computer's backups and restores the System State. */
export function SystemStateRestore({
  world,
  computer,
  commands,
  onStart,
}: SystemStateRestoreProps): ReactNode {
  const { t } = useTranslation('consoles-backup');
  const [selected, setSelected] = useState<string | null>(null);
  const columns = useColumns(world);
  const rows = listBackupSetRows(computer);
  const chosen = rows.find(({ id }) => id === selected);

  const command: Command = {
    type: 'restoreSystemState',
    node: computer.name,
    backup: Number(selected ?? 0),
  };
  const result = commands.query(command);
  const reason = selected === null ? t('restore.choose') : getRejectionMessage(result);
  return (
    <div className="bk-tab">
      <p>{rows.length === 0 ? t('restore.none') : t('restore.text')}</p>
      <div className="bk-list">
        <ListView<BackupSetRow>
          label={t('restore.list')}
          columns={columns}
          rows={rows}
          icon={() => ({ name: 'storage' })}
          selectedId={selected}
          onSelect={setSelected}
        />
      </div>
      {chosen === undefined ? null : <p>{t('restore.holds', { contents: formatContents(t, chosen) })}</p>}
      <p className="k-note">{t('restore.note')}</p>
      <div className="k-end">
        <Button
          isDisabled={selected === null || !result.ok}
          reason={reason === '' ? undefined : reason}
          onPress={() => onStart(command)}
        >
          {t('restore.start')}
        </Button>
      </div>
    </div>
  );
}

function formatContents(t: TFunction<'consoles-backup'>, { set }: BackupSetRow): string {
  return getBackupContents(set)
    .map((part) => t(`content.${part}`))
    .join(', ');
}

function useColumns(world: World): readonly ListColumn<BackupSetRow>[] {
  const { t } = useTranslation('consoles-backup');
  const madeAt = ({ set }: BackupSetRow) => formatTimestamp(world, set.madeAt);
  return [
    { id: 'madeAt', label: t('restore.madeAt'), text: madeAt, sortBy: ({ set }) => set.madeAt, width: 140 },
    {
      id: 'media',
      label: t('restore.media'),
      text: ({ set }) => formatMedia(t, set.media),
      width: 130,
    },
    {
      id: 'contents',
      label: t('restore.contents'),
      text: (row) => formatContents(t, row),
      width: 270,
    },
    {
      id: 'floppy',
      label: t('restore.floppy'),
      text: ({ set }) => (set.backupKind === 'asr' ? t(set.floppy ? 'restore.yes' : 'restore.no') : '–'),
      width: 70,
    },
  ];
}
