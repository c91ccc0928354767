import { useCallback } from 'react';
import useSWR from 'swr';
import type { Result } from '#kernel';
import type { ApiError } from './api-request.ts';

export interface ApiQuery<T> {
  /** The last successful response. It is kept when a later request fails. */
  readonly data: T | undefined;
  readonly problem: ApiError | null;
  refresh(): Promise<unknown>;
}

export const RETRY_MS = 2000;

/**
 * Loads data, and retries after an error. Unless `pollMs` is 0, the data is reloaded at that
 * interval while the page is visible. `key` identifies the data in the cache.
 */
export function useApiQuery<T>(
  key: readonly string[],
  request: () => Promise<Result<T, ApiError>>,
  pollMs = 0,
): ApiQuery<T> {
  const fetchOrThrow = async () => {
    const response = await request();
    if (!response.ok) throw response.error;
    return response.value;
  };
  const { data, error, mutate } = useSWR<T, ApiError>(key, fetchOrThrow, {
    refreshInterval: pollMs,
    dedupingInterval: 0,
    revalidateOnFocus: pollMs > 0,
    // A class server on a local network can be reachable while the browser reports that it is offline.
    refreshWhenOffline: true,
    onErrorRetry: (_error, _key, _config, retry, options) => void setTimeout(() => retry(options), RETRY_MS),
  });
  const refresh = useCallback(() => mutate(), [mutate]);
  return { data, problem: error ?? null, refresh };
}
