import { useTranslation } from 'react-i18next';
import { useStore } from '../store/external-store.ts';
import { offlineReadyStore } from './offline.ts';

/** Reports when the game can be played offline. Until then, it is not rendered. */
export function OfflineStatus({ as: Element }: { readonly as: 'li' | 'div' }) {
  const { t } = useTranslation('common');
  return useStore(offlineReadyStore) ? <Element className="app-offline">{t('offlineReady')}</Element> : null;
}
