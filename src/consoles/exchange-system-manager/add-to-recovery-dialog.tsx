import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { freeSpaceAtPathMb } from '#domain/selectors';
import { formatNumber } from '#i18n';
import { Select, TextField } from '#ui';
import { CommandSheet } from '../shared/command-dialogs.tsx';
import { buildAddToRecoveryCommand, listMailboxStores } from './recovery-forms.ts';
import type { StorageGroupSheetProps } from './storage-group-sheet.tsx';
import { getStreamingFilePath } from './store-forms.ts';
import { RejectionOrWarnings } from './warning-notes.tsx';

/** Adds a mailbox store to the recovery storage group, so that a restore can put its database there (D-51). */
export function AddToRecoveryDialog(props: Omit<StorageGroupSheetProps, 'group'>): ReactNode {
  const { evs, world, node, commands, onClose } = props;
  const { t } = useTranslation('consoles-esm');
  const choices = listMailboxStores(evs).map((placed) => ({
    id: `${placed.group.name} / ${placed.store.name}`,
    command: buildAddToRecoveryCommand(evs, placed, node),
  }));
  const [chosenId, choose] = useState(() => choices.find(({ command }) => commands.query(command).ok)?.id);
  const [typedPath, setTypedPath] = useState<string | null>(null);
  const chosen = choices.find(({ id }) => id === chosenId) ?? choices[0];
  if (chosen === undefined) return null;
  const path = typedPath ?? chosen.command.database;
  const command = { ...chosen.command, database: path.trim() };
  const result = commands.query(command);
  const freeMb = formatNumber(freeSpaceAtPathMb(world, command.database));
  const content = (
    <div className="k-stack">
      <Select
        label={t('move.store')}
        value={chosen.id}
        onChange={choose}
        options={choices.map(({ id }) => ({ id, label: id }))}
      />
      <TextField label={t('store.databasePath')} value={path} onChange={setTypedPath} />
      <TextField label={t('store.streamingPath')} value={getStreamingFilePath(command.database)} isReadOnly />
      {result.ok ? <p className="k-note">{t('recovery.addNote', { freeMb })}</p> : null}
      <RejectionOrWarnings result={result} />
    </div>
  );
  return (
    <CommandSheet
      title={t('recovery.add')}
      tabs={[{ id: 'database', label: t('store.database'), content }]}
      width={32}
      commands={commands}
      changes={[command]}
      onClose={onClose}
    />
  );
}
