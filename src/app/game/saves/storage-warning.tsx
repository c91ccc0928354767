import { useTranslation } from 'react-i18next';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ClosableNotice } from '../../shell/closable-notice.tsx';
import { exportAllData } from './user-data.ts';

/** Warns that browser storage is unavailable and offers to export the data. Hidden while storage works. */
export function StorageWarning() {
  const { t } = useTranslation('app');
  const services = useServices();
  const isPersistent = useStore(services.storage.isPersistent);
  return (
    <ClosableNotice
      isShown={!isPersistent}
      className="app-not-kept"
      role="alert"
      text={t('notKept.body')}
      action={t('notKept.export')}
      onAction={() => void exportAllData(services)}
      close={t('notKept.close')}
    />
  );
}
