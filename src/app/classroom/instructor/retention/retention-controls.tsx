import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { classRoutes } from '#api';
import { type ClassRecord, getExpiryTime, isExpired, isExpiring, MAX_RETENTION_DAYS } from '#classroom';
import { i18n, t } from '#i18n';
import { DAY_MS } from '#kernel';
import { useDeletesExpired } from '../../../platform/api/use-deletes-expired.ts';
import { InputField } from '../../../shell/controls/field.tsx';
import type { MenuAction } from '../../../shell/controls/menu.tsx';
import { RowButton } from '../../trainee/activity-item.tsx';
import { ApiFormDialog } from '../controls/form-controls.tsx';
import { MoreMenu } from '../controls/more-menu.tsx';
import type { SendChange } from '../data/instructor-api.ts';
import { ArchiveButton, ArchiveDialog } from './archive-button.tsx';

const MIN_SUGGESTED_DAYS = 30;

interface RetentionProps {
  readonly record: ClassRecord;
  readonly send: SendChange;
}

const formatDate = (time: number): string =>
  new Intl.DateTimeFormat(i18n.language, { dateStyle: 'medium' }).format(time);

export const formatExpiry = (record: ClassRecord): string =>
  t(isExpired(record, Date.now()) ? 'archive:retention.expired' : 'archive:retention.expires', {
    date: formatDate(getExpiryTime(record)),
  });

/** Explains what this server does when the period ends. */
export function useRetentionHint(): string {
  const { t } = useTranslation('archive');
  const deletesExpired = useDeletesExpired();
  if (deletesExpired === undefined) return '';
  return t(deletesExpired ? 'retention.thenDeleted' : 'retention.thenListed');
}

/** The buttons that download a class's archive and change how long the class is kept. */
function RetentionButtons({ record, send }: RetentionProps) {
  const { t } = useTranslation('courses');
  const [isEditing, setEditing] = useState(false);
  return (
    <>
      <ArchiveButton record={record} />
      <RowButton
        label={t('retention.change')}
        subject={record.settings.title}
        onClick={() => setEditing(true)}
      />
      {isEditing && <RetentionDialog record={record} send={send} onClose={() => setEditing(false)} />}
    </>
  );
}

/** The menu of a course, class or exam session. Its archive and retention commands precede `actions`. */
export function RecordMenu({
  record,
  send,
  actions,
}: RetentionProps & { readonly actions: readonly MenuAction[] }) {
  const { t } = useTranslation(['courses', 'archive']);
  const [isArchiving, setArchiving] = useState(false);
  const [isEditing, setEditing] = useState(false);
  const { title } = record.settings;
  return (
    <>
      <MoreMenu
        subject={title}
        actions={[
          { label: t('archive:download'), onAction: () => setArchiving(true) },
          { label: t('retention.change'), onAction: () => setEditing(true) },
          ...actions,
        ]}
      />
      {isArchiving && <ArchiveDialog id={record.id} title={title} setOpen={setArchiving} />}
      {isEditing && <RetentionDialog record={record} send={send} onClose={() => setEditing(false)} />}
    </>
  );
}

/** The form field `days`, which sets how long a course or class is kept. */
export function RetentionDaysField({ defaultValue }: { readonly defaultValue: number }) {
  const { t } = useTranslation(['courses', 'archive']);
  const hint = useRetentionHint();
  return (
    <InputField
      label={t('retention.days')}
      name="days"
      type="number"
      required
      min={1}
      max={MAX_RETENTION_DAYS}
      defaultValue={defaultValue}
      hint={`${t('archive:retention.startsToday')} ${hint}`}
    />
  );
}

function RetentionDialog({ record, send, onClose }: RetentionProps & { readonly onClose: () => void }) {
  const { t } = useTranslation('courses');
  const daysLeft = Math.round((getExpiryTime(record) - Date.now()) / DAY_MS);
  const save = (form: FormData) =>
    send(classRoutes.setRetention({ id: record.id, body: { keptDays: Number(form.get('days')) } }));
  return (
    <ApiFormDialog title={t('retention.change')} submitLabel={t('save')} onSubmit={save} onClose={onClose}>
      <RetentionDaysField defaultValue={Math.max(daysLeft, MIN_SUGGESTED_DAYS)} />
    </ApiFormDialog>
  );
}

/** Warns that a class is about to be deleted. Renders nothing unless the server deletes what has expired. */
export function ExpiryWarning({ record, send }: RetentionProps) {
  const { t } = useTranslation('courses');
  const deletesExpired = useDeletesExpired();
  if (!deletesExpired || !isExpiring(record, Date.now())) return null;
  return (
    <div className="app-notice class-tools">
      <span role="status">
        {t('retention.warning', { title: record.settings.title, date: formatDate(getExpiryTime(record)) })}
      </span>
      <RetentionButtons record={record} send={send} />
    </div>
  );
}
