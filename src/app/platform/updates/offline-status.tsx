import { useTranslation } from 'react-i18next';
import { useStore } from '../store/external-store.ts';
import { offlineReadyStore } from './offline.ts';

/** A list item that reports when the game can be played offline. Until then, it is not rendered. */
export function OfflineStatusItem() {
  const { t } = useTranslation('common');
  return useStore(offlineReadyStore) ? <li className="app-offline">{t('offlineReady')}</li> : null;
}
