import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { classRoutes } from '#api';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { ConfirmDialog } from '../../../shell/controls/dialog.tsx';
import { RowButton } from '../../trainee/activity-item.tsx';
import { formatDateTime } from '../../trainee/activity-text.ts';
import { useChanges, useInstructorQuery } from '../data/instructor-api.ts';
import './retention.css';

const POLL_MS = 60_000;

/** Reports a damaged database with the command that restores it. Renders nothing otherwise. */
export function DamageNotice() {
  const { t } = useTranslation(['archive', 'class']);
  const { data, refresh } = useInstructorQuery(classRoutes.getDamage(), POLL_MS);
  const [send, failure] = useChanges(refresh);
  const [askedPin, setAskedPin] = useState<string | null>(null);
  if (!data?.damage) return null;
  const { remedy, classes } = data.damage;
  const remove = async (pin: string) => {
    setAskedPin(null);
    await send(classRoutes.removeDamaged({ pin }));
    // The focused button is removed along with its class.
    document.getElementById('main')?.focus();
  };
  return (
    <section className="app-notice damage-notice" data-kind="error" aria-labelledby="damage">
      <p role="alert">
        <strong id="damage">{t('damage.title')}</strong> {t('damage.effect')}
      </p>
      {remedy ? (
        <>
          <p>{t('damage.restore', { date: formatDateTime(remedy.takenAt) })}</p>
          <code>{remedy.command}</code>
          <p>{t('damage.afterRestore')}</p>
        </>
      ) : (
        <p>{t(remedy === null ? 'damage.noSnapshot' : 'damage.askAdministrator')}</p>
      )}
      {classes.map(({ pin }) => (
        <div key={pin} className="class-tools">
          <span>{t('damage.class', { pin })}</span>
          <RowButton label={t('class:trainer.delete')} subject={pin} onClick={() => setAskedPin(pin)} />
        </div>
      ))}
      <ApiErrorNotice problem={failure} />
      {askedPin !== null && (
        <ConfirmDialog
          title={t('damage.deleteTitle', { pin: askedPin })}
          body={`${t('class:trainer.deleteBody')} ${t('snapshots.deleted')}`}
          confirm={t('class:trainer.delete')}
          onConfirm={() => void remove(askedPin)}
          onCancel={() => setAskedPin(null)}
        />
      )}
    </section>
  );
}
