import { useTranslation } from 'react-i18next';
import { createStore, useStore } from '../platform/store/external-store.ts';
import { ActionButton } from './controls/button.tsx';

/** Whether an action on a run has failed because another tab did not release the run. */
export const blockedEditStore = createStore(false);

export function BlockedEditNotice() {
  const { t } = useTranslation('app');
  if (!useStore(blockedEditStore)) return null;
  return (
    <div className="app-notice app-new-build" role="alert">
      <p>{t('otherTab.blocked')}</p>
      <div className="app-row">
        <ActionButton size="small" onPress={() => blockedEditStore.set(false)}>
          {t('shell.close')}
        </ActionButton>
      </div>
    </div>
  );
}
