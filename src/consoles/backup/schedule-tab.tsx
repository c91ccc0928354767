import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { BackupSchedule, ExchangeVirtualServer, World } from '#domain';
import { DEFAULT_BACKUP_TIME, listSelectedStores, msUntilScheduledBackup } from '#domain/selectors';
import { Button, type ListColumn, ListView } from '#ui';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import { PropertyList } from '../shared/property-list.tsx';
import { formatMedia, formatTimestamp, formatWeekday } from './backup-formats.ts';
import { type BackupContext, toDestination } from './backup-model.ts';
import { getDefaultStoreFile, listBackupServers, toBackupDraft } from './backup-selection.ts';
import { ScheduleDialog } from './schedule-dialog.tsx';

interface ScheduleRow {
  readonly id: string;
  readonly evs: ExchangeVirtualServer;
  readonly schedule: BackupSchedule;
}

/** The Schedule Jobs tab, which lists the scheduled backups of every virtual server. */
export function ScheduleTab(context: BackupContext): ReactNode {
  const { world, computer, commands } = context;
  const { t } = useTranslation('consoles-backup');
  const [selected, setSelected] = useState<string | null>(null);
  const [dialog, setDialog] = useState<'add' | 'edit' | 'delete' | null>(null);
  const servers = listBackupServers(world, computer);
  const rows = servers.flatMap((evs) =>
    evs.backupSchedules.map((schedule) => ({ id: `${evs.name}/${schedule.name}`, evs, schedule })),
  );
  const covered = servers.filter(({ backupPolicy }) => backupPolicy === 'nightly').map(({ name }) => name);
  const chosen = rows.find(({ id }) => id === selected);
  const close = () => setDialog(null);
  const open = (kind: 'edit' | 'delete') => (id: string) => {
    setSelected(id);
    setDialog(kind);
  };
  const remove = ({ evs, schedule }: ScheduleRow) =>
    commands.submit({
      type: 'deleteBackupSchedule',
      node: computer.name,
      server: evs.name,
      name: schedule.name,
    });
  return (
    <div className="bk-tab">
      <div className="bk-list">
        <ListView<ScheduleRow>
          label={t('jobs.list')}
          columns={useColumns(world)}
          rows={rows}
          fitsColumns
          defaultSort={{ column: 'next', direction: 'ascending' }}
          icon={() => ({ name: 'clock' })}
          emptyText={t('jobs.none')}
          selectedId={chosen?.id ?? null}
          onSelect={setSelected}
          onOpen={open('edit')}
          onDelete={open('delete')}
        />
      </div>
      {chosen === undefined ? null : <ScheduleSummary {...chosen} />}
      {covered.length === 0 ? null : (
        <p>{t('jobs.defaultJob', { servers: covered.join(', '), time: DEFAULT_BACKUP_TIME })}</p>
      )}
      <div className="bk-actions">
        {(['add', 'edit', 'delete'] as const).map((kind) => (
          <Button
            key={kind}
            isDisabled={kind !== 'add' && chosen === undefined}
            reason={t('jobs.choose')}
            onPress={() => setDialog(kind)}
          >
            {t(`jobs.${kind}`)}
          </Button>
        ))}
      </div>
      {dialog === 'add' ? (
        <ScheduleDialog
          {...context}
          servers={servers}
          draft={{
            checkedIds: [],
            backupType: 'normal',
            destination: toDestination(undefined, getDefaultStoreFile(world)),
          }}
          onClose={close}
        />
      ) : null}
      {dialog === 'edit' && chosen !== undefined ? (
        <ScheduleDialog
          {...context}
          servers={[chosen.evs]}
          draft={toBackupDraft(world, chosen.evs, chosen.schedule)}
          existing={chosen.schedule}
          onClose={close}
        />
      ) : null}
      {dialog === 'delete' && chosen !== undefined ? (
        <ConfirmationBox kind="question" title={t('title')} onConfirm={() => remove(chosen)} onClose={close}>
          {t('jobs.confirmDelete', { name: chosen.schedule.name, server: chosen.evs.name })}
        </ConfirmationBox>
      ) : null}
    </div>
  );
}

function ScheduleSummary({ evs, schedule }: ScheduleRow): ReactNode {
  const { t } = useTranslation('consoles-backup');
  const stores = listSelectedStores(evs, schedule).map(({ store }) => store.name);
  return (
    <PropertyList
      className="bk-facts"
      entries={[
        [t('column.stores'), stores.join(', ') || t('jobs.noStores')],
        [t('restore.media'), formatMedia(t, schedule.media)],
      ]}
    />
  );
}

function useColumns(world: World): readonly ListColumn<ScheduleRow>[] {
  const { t } = useTranslation('consoles-backup');
  const getNextStart = ({ schedule }: ScheduleRow) => world.now + msUntilScheduledBackup(world, schedule);
  const describeTiming = ({ schedule: { days, time } }: ScheduleRow) =>
    days === undefined
      ? t('jobs.daily', { time })
      : t('jobs.weekly', { time, days: days.map((day) => formatWeekday(day, 'short')).join(', ') });
  return [
    { id: 'name', label: t('column.job'), text: ({ schedule }) => schedule.name },
    { id: 'server', label: t('column.server'), text: ({ evs }) => evs.name },
    { id: 'type', label: t('column.type'), text: ({ schedule }) => t(`type.${schedule.backupType}`) },
    {
      id: 'next',
      label: t('column.next'),
      text: (row) => formatTimestamp(world, getNextStart(row)),
      sortBy: getNextStart,
    },
    { id: 'timing', label: t('column.timing'), text: describeTiming },
    {
      id: 'node',
      label: t('column.runsOn'),
      text: ({ schedule }) => (schedule.followsServer === true ? t('jobs.owner') : schedule.node),
    },
  ];
}
