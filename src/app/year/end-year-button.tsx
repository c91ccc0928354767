import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Session } from '#session';
import { ActionButton } from '../shell/controls/button.tsx';
import { ConfirmDialog } from '../shell/controls/dialog.tsx';

/** Appears once the downtime rules out a medal. */
export function EndYearButton({ session }: { readonly session: Session }) {
  const { t } = useTranslation('year');
  const [isAsking, setAsking] = useState(false);
  if (!session.query({ type: 'endYear' }).ok) return null;
  return (
    <>
      <ActionButton onPress={() => setAsking(true)}>{t('end.open')}</ActionButton>
      {isAsking && (
        <ConfirmDialog
          title={t('end.title')}
          body={t('end.body')}
          confirm={t('end.confirm')}
          onConfirm={() => session.submit({ type: 'endYear' })}
          onCancel={() => setAsking(false)}
        />
      )}
    </>
  );
}
