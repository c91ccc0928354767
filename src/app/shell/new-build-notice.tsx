import { useTranslation } from 'react-i18next';
import { useServices } from '../platform/services.ts';
import { useStore } from '../platform/store/external-store.ts';
import { newBuildAvailableStore, saveAndReloadPage } from '../platform/updates/new-build.ts';
import { ClosableNotice } from './closable-notice.tsx';

/** Offers to reload the page when a new build is available. */
export function NewBuildNotice() {
  const { t } = useTranslation('app');
  const { storage } = useServices();
  const isAvailable = useStore(newBuildAvailableStore);
  const isPersistent = useStore(storage.isPersistent);
  return (
    <ClosableNotice
      isShown={isAvailable}
      className="app-new-build"
      role="status"
      text={t(isPersistent ? 'newBuild.body' : 'newBuild.bodyNotKept')}
      action={t('newBuild.load')}
      isPrimary
      onAction={() => void saveAndReloadPage()}
      close={t('newBuild.later')}
    />
  );
}
