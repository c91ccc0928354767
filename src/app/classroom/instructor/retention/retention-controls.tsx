import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  type ClassRecord,
  DAY_MS,
  getDeletionTime,
  getExpiryTime,
  isExpiring,
  MAX_RETENTION_DAYS,
} from '#classroom';
import { i18n, t } from '#i18n';
import { InputField } from '../../../shell/controls/field.tsx';
import { RowButton } from '../../trainee/activity-item.tsx';
import { ApiFormDialog } from '../form-controls.tsx';
import type { SendChange } from '../instructor-api.ts';
import { ArchiveButton } from './archive-button.tsx';

const MIN_SUGGESTED_DAYS = 30;

interface RetentionProps {
  readonly record: ClassRecord;
  readonly send: SendChange;
}

const formatDate = (time: number): string =>
  new Intl.DateTimeFormat(i18n.language, { dateStyle: 'medium' }).format(time);

/** Once the owner has been warned, the date includes their notice period. */
export const formatExpiry = (record: ClassRecord): string =>
  t('class:trainer.kept', {
    date: formatDate(
      record.settings.warnedAt === undefined ? getExpiryTime(record) : getDeletionTime(record),
    ),
  });

/** The buttons that download a class's archive and change how long the class is kept. */
export function RetentionButtons({ record, send }: RetentionProps) {
  const { t } = useTranslation('courses');
  const [isEditing, setEditing] = useState(false);
  const daysLeft = Math.round((getExpiryTime(record) - Date.now()) / DAY_MS);
  const save = (form: FormData) =>
    send('POST', `classes/${record.id}/retention`, { keptDays: Number(form.get('days')) });
  return (
    <>
      <ArchiveButton record={record} />
      <RowButton
        label={t('retention.change')}
        subject={record.settings.title}
        onClick={() => setEditing(true)}
      />
      {isEditing && (
        <ApiFormDialog
          title={t('retention.change')}
          submitLabel={t('save')}
          onSubmit={save}
          onClose={() => setEditing(false)}
        >
          <InputField
            label={t('retention.days')}
            hint={t('retention.hint')}
            name="days"
            type="number"
            required
            min={1}
            max={MAX_RETENTION_DAYS}
            defaultValue={Math.max(daysLeft, MIN_SUGGESTED_DAYS)}
          />
        </ApiFormDialog>
      )}
    </>
  );
}

/** Warns that a class is about to be deleted, and tells the server that the warning was shown. */
export function ExpiryWarning({ record, send }: RetentionProps) {
  const { t } = useTranslation('courses');
  const {
    id,
    settings: { title, warnedAt },
  } = record;
  const isDue = isExpiring(record, Date.now());
  const isNew = isDue && warnedAt === undefined;
  useEffect(() => {
    if (isNew) void send('POST', `classes/${id}/warned`, {});
  }, [isNew, id, send]);
  if (!isDue) return null;
  const warned = { ...record, settings: { ...record.settings, warnedAt: warnedAt ?? Date.now() } };
  return (
    <div className="app-notice class-tools">
      <span role="status">
        {t('retention.warning', { title, date: formatDate(getDeletionTime(warned)) })}
      </span>
      <RetentionButtons record={record} send={send} />
    </div>
  );
}
