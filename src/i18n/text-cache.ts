/** The cache is emptied at this size, because text with a time or a count rarely recurs. */
const MAX_CACHED_TEXTS = 5000;

/**
 * Caches the results of a translation function, because views such as the cluster view translate hundreds of
 * unchanged labels for each state change. `getVersion` must change whenever the translations do.
 */
export function withTextCache<Args extends unknown[]>(
  translate: (...args: Args) => string,
  getVersion: () => string,
): (...args: Args) => string {
  const cache = new Map<string, string>();
  return (...args) => {
    const id = getVersion() + JSON.stringify(args);
    const text = cache.get(id) ?? translate(...args);
    if (cache.size >= MAX_CACHED_TEXTS) cache.clear();
    cache.set(id, text);
    return text;
  };
}
