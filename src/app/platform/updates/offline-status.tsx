import { useTranslation } from 'react-i18next';
import { isFromClassServer } from '../routes/page-host.ts';
import { useStore } from '../store/external-store.ts';
import { offlineReadyStore } from './offline.ts';

/** Reports when the game can be played offline. Until then, it is not rendered. */
export function OfflineStatus({ as: Element }: { readonly as: 'li' | 'div' }) {
  const { t } = useTranslation('common');
  // A class server's answer keys are never cached (ADR 0043).
  const text = t(isFromClassServer() ? 'offlineReadyWithoutPractice' : 'offlineReady');
  return useStore(offlineReadyStore) ? <Element className="app-offline">{text}</Element> : null;
}
