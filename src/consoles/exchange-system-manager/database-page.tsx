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

interface DatabasePageProps extends StoreSheetProps {
  readonly database: string;
  readonly canBeOverwritten: boolean;
  readonly onOverwriteChange: (canBeOverwritten: boolean) => void;
  readonly onChange: (database: string) => void;
  readonly children: ReactNode;
}

/** The Database tab of a store: its file paths, backup times and restore setting. */
export function DatabasePage(props: DatabasePageProps): ReactNode {
  const { evs, group, store, world, database, onChange, children } = props;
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
        <CheckBox isChecked={props.canBeOverwritten} onChange={props.onOverwriteChange}>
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
