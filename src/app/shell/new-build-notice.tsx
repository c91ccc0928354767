import { useTranslation } from 'react-i18next';
import { useServices } from '../services/services.ts';
import { useStore } from '../store/external-store.ts';
import { hasNewBuild, reloadPage } from '../updates/new-build.ts';
import { ClosableNotice } from './closable-notice.tsx';

/** Offers to reload the page when a new build is available. */
export function NewBuildNotice() {
  const { t } = useTranslation('app');
  const { keeper } = useServices();
  const isAvailable = useStore(hasNewBuild);
  const isPersistent = useStore(keeper.isLasting);
  return (
    <ClosableNotice
      isShown={isAvailable}
      className="app-new-build"
      role="status"
      text={t(isPersistent ? 'newBuild.body' : 'newBuild.bodyNotKept')}
      action={t('newBuild.load')}
      isPrimary
      onAction={() => void reloadPage()}
      close={t('newBuild.later')}
    />
  );
}
