import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { findLastBackupTime, isRecoveryGroup, logsShareDatabaseDisk } from '#domain/selectors';
import { currentLanguage, formatClock } from '#i18n';
import { CheckBox, TextField } from '#ui';
import { formatDate } from '../shared/calendar.ts';
import { findLastFullBackupTime } from './backup-times.ts';
import { formatDataDriveLetters } from './storage-group-sheet.tsx';
import { getStreamingFilePath } from './store-forms.ts';
import type { StoreSheetProps } from './store-sheet-props.ts';

/** The state of the "This database can be overwritten by a restore" check box. */
export interface OverwriteSetting {
  readonly isChecked: boolean;
  readonly change: (isChecked: boolean) => void;
  /** Saves the setting. Returns false if the engine rejects it. */
  readonly apply: () => boolean;
}

/** Manages the setting that allows a restore to replace the database (D-36). */
export function useOverwriteSetting({
  evs,
  group,
  store,
  node,
  commands,
}: StoreSheetProps): OverwriteSetting {
  const saved = store?.canBeOverwritten === true;
  const [edited, change] = useState<boolean | null>(null);
  const isChecked = edited ?? saved;
  const apply = () => {
    if (store === null || isChecked === saved) return true;
    const names = { node, server: evs.name, storageGroup: group.name, store: store.name };
    return commands.submit({ type: 'setStoreProperties', ...names, canBeOverwritten: isChecked }).ok;
  };
  return { isChecked, change, apply };
}

interface DatabasePageProps extends StoreSheetProps {
  readonly database: string;
  readonly overwrite: OverwriteSetting;
  readonly onChange: (database: string) => void;
  readonly children: ReactNode;
}

/** The Database tab of a store: its file paths, backup times and restore setting. */
export function DatabasePage(props: DatabasePageProps): ReactNode {
  const { evs, group, store, world, database, overwrite, onChange, children } = props;
  const { t } = useTranslation('consoles-esm');
  const isRecovered = isRecoveryGroup(evs, group);
  const sharesDisk = store !== null && !isRecovered && logsShareDatabaseDisk(group);
  return (
    <div className="k-stack">
      <TextField
        label={t('store.databasePath')}
        value={database}
        onChange={onChange}
        isReadOnly={isRecovered}
      />
      <TextField label={t('store.streamingPath')} value={getStreamingFilePath(database.trim())} isReadOnly />
      {isRecovered ? null : (
        <>
          <p className="k-note">{t('path.letters', { letters: formatDataDriveLetters(world, evs) })}</p>
          <BackupTimes {...props} />
        </>
      )}
      {store === null ? null : (
        <CheckBox isChecked={overwrite.isChecked} onChange={overwrite.change}>
          {t('store.overwrite')}
        </CheckBox>
      )}
      {sharesDisk ? <p className="k-note">{t('group.beside')}</p> : null}
      {children}
    </div>
  );
}

function BackupTimes({ world, evs, group, store }: StoreSheetProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  // Reading the event logs is too slow to repeat on every frame, so the time is read when the sheet opens.
  const [earlier] = useState(() =>
    store === null ? null : findLastFullBackupTime(world, evs, { group, store }),
  );
  if (store === null) return null;
  const times = {
    lastFull: findLastBackupTime(evs, { group, store }) ?? earlier,
    lastIncremental: findLastBackupTime(evs, { group, store }, 'incremental'),
  };
  const format = (at: number | null) =>
    at === null
      ? t('store.never')
      : `${formatDate(world.startsAtMs, at, currentLanguage().tag)} ${formatClock(world.startsAtMs + at)}`;
  return (['lastFull', 'lastIncremental'] as const).map((key) => (
    <TextField key={key} label={t(`store.${key}`)} value={format(times[key])} isReadOnly />
  ));
}
