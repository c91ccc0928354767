import { lazyView } from '#ui';

/** Loads the cluster view's code separately, so that it does not delay the racks. */
export const LazyClusterDisplay = lazyView(
  async () => (await import('./cluster-display.tsx')).ClusterDisplay,
);
