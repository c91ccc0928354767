import { loadTranslations } from '#i18n';
import { lazyView } from '#ui';

/** Loads the cluster view's code separately, so that it does not delay the racks. */
export const LazyClusterDisplay = lazyView(async () => {
  const [code] = await Promise.all([import('./cluster-display.tsx'), loadTranslations('game')]);
  return code.ClusterDisplay;
});
