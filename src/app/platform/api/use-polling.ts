import { useId } from 'react';
import useSWR from 'swr';

/**
 * Repeats a task that handles its own errors, even while the page is hidden. Unlike `useApiQuery`, it never returns
 * a result from an earlier visit. If `pollMs` is a function, it must be the same one in each render.
 */
export function usePolling<T>(
  key: unknown,
  load: (previous: T | undefined) => Promise<T>,
  pollMs: number | ((latest: T | undefined) => number),
): { readonly data: T | undefined; refresh(): void } {
  const { data, mutate } = useSWR<T>([useId(), key], (): Promise<T> => load(data), {
    refreshInterval: pollMs,
    dedupingInterval: 0,
    revalidateOnFocus: false,
    refreshWhenHidden: true,
    refreshWhenOffline: true,
  });
  return { data, refresh: () => void mutate() };
}
