import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { publicRoutes } from '#api';
import { apiRequest } from '../../../platform/api/api-request.ts';
import { exportCustomLevels } from '../../../platform/progress/progress-file.ts';
import type { AppServices } from '../../../platform/services.ts';
import { useServices } from '../../../platform/services.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { LoadingScreen } from '../../../shell/loading-screen.tsx';
import { NoticePage } from '../../../shell/notice-page.tsx';
import { useResolvedValue } from '../../../shell/use-resolved-value.ts';
import { isLoopbackUrl } from './use-join-address.ts';

/** Goes to the same page at the loopback address, with this address's custom levels. Returns false on failure. */
async function moveTo(loopbackUrl: string, services: AppServices): Promise<boolean> {
  const levels = await exportCustomLevels(services.storage);
  const response = await apiRequest(publicRoutes.depositLevels({ body: { levels } }));
  if (response.ok) location.replace(`${loopbackUrl}${location.hash}?levels=${response.value.key}`);
  return response.ok;
}

/** Adds the custom levels that `moveTo` has brought along. Returns false on failure. */
async function collectLevels(key: string, services: AppServices): Promise<boolean> {
  const response = await apiRequest(publicRoutes.collectLevels({ key }));
  if (response.ok && response.value.levels.length > 0) {
    const { addCustomLevels } = await import('../../../game/custom-levels/import-levels.ts');
    await addCustomLevels(services, response.value.levels);
  }
  history.replaceState(history.state, '', location.hash.split('?')[0]);
  return response.ok;
}

async function settleAddress(services: AppServices): Promise<'ready' | 'moving' | 'failed'> {
  const key = new URLSearchParams(location.hash.split('?')[1]).get('levels');
  if (key !== null) return (await collectLevels(key, services)) ? 'ready' : 'failed';
  if (isLoopbackUrl(location.href)) return 'ready';
  const options = await apiRequest(publicRoutes.getSignInOptions());
  const loopbackUrl = options.ok ? options.value.loopbackUrl : undefined;
  return loopbackUrl !== undefined && (await moveTo(loopbackUrl, services)) ? 'moving' : 'ready';
}

/**
 * Keeps the instructor's pages on the loopback address of the server's own computer. A browser stores custom levels by
 * address, and a network address changes with the network.
 */
export function AtOwnAddress({ children }: { readonly children: ReactNode }) {
  const { t } = useTranslation('class');
  const services = useServices();
  const state = useResolvedValue(() => settleAddress(services), 'address');
  const [isDismissed, setDismissed] = useState(false);
  if (state === 'ready' || isDismissed) return children;
  if (state !== 'failed') return <LoadingScreen />;
  return (
    <NoticePage
      tone="warning"
      title={t('transfer.failedTitle')}
      actions={<ActionButton onPress={() => setDismissed(true)}>{t('transfer.continue')}</ActionButton>}
    >
      <p>{t('transfer.failed')}</p>
    </NoticePage>
  );
}
