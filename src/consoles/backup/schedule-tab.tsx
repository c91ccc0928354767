import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { BackupSchedule, ExchangeVirtualServer, World } from '#domain';
import { listSelectedStores, msUntilScheduledBackup } from '#domain/selectors';
import { Button, type ListColumn, ListView } from '#ui';
import { PropertyList } from '../shared/property-list.tsx';
import { formatMedia, formatTimestamp, formatWeekday } from './backup-formats.ts';
import { type BackupContext, toDestination } from './backup-model.ts';
import { getDefaultStoreFile, listBackupServers, toBackupDraft } from './backup-selection.ts';
import { ScheduleDialog, type ScheduleDialogProps } from './schedule-dialog.tsx';
import { YesNoPrompt } from './yes-no-prompt.tsx';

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
    (evs.backupSchedules ?? []).map((schedule) => ({ id: `${evs.name}/${schedule.name}`, evs, schedule })),
  );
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
      {dialog === 'add' ? <AddDialog {...context} servers={servers} onClose={close} /> : null}
      {dialog === 'edit' && chosen !== undefined ? (
        <EditDialog {...context} {...chosen} onClose={close} />
      ) : null}
      {dialog === 'delete' && chosen !== undefined ? (
        <DeletePrompt {...chosen} onDelete={() => remove(chosen)} onClose={close} />
      ) : null}
    </div>
  );
}

function AddDialog(props: Omit<ScheduleDialogProps, 'draft'>): ReactNode {
  const destination = toDestination(undefined, getDefaultStoreFile(props.world));
  return <ScheduleDialog {...props} draft={{ checkedIds: [], backupType: 'normal', destination }} />;
}

function EditDialog({
  evs,
  schedule,
  ...props
}: BackupContext & ScheduleRow & { onClose: () => void }): ReactNode {
  const draft = toBackupDraft(props.world, evs, schedule);
  return <ScheduleDialog {...props} servers={[evs]} draft={draft} existing={schedule} />;
}

function DeletePrompt(props: ScheduleRow & { onDelete: () => void; onClose: () => void }): ReactNode {
  const { t } = useTranslation('consoles-backup');
  return (
    <YesNoPrompt
      question={t('jobs.confirmDelete', { name: props.schedule.name, server: props.evs.name })}
      onYes={props.onDelete}
      onClose={props.onClose}
    />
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
