import { useId } from 'react';
import useSWR from 'swr';
import { RETRY_MS } from './use-api-query.ts';

const BACKGROUND_POLLING = {
  dedupingInterval: 0,
  revalidateOnFocus: false,
  refreshWhenHidden: true,
  refreshWhenOffline: true,
} as const;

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
    ...BACKGROUND_POLLING,
    refreshInterval: pollMs,
  });
  return { data, refresh: () => void mutate() };
}

/** Calls `retry` at an interval while `isWaiting` is true. A call finishes before the next interval starts. */
export function useRetry(isWaiting: boolean, retry: () => unknown): void {
  useSWR(useId(), async () => void (await retry()), {
    ...BACKGROUND_POLLING,
    refreshInterval: isWaiting ? RETRY_MS : 0,
    revalidateOnMount: false,
    revalidateOnReconnect: false,
  });
}
