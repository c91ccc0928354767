import { createContext, useCallback, useContext, useState } from 'react';
import type { ApiCall } from '#api';
import type { Result } from '#kernel';
import { type ApiError, apiRequest } from '../../../platform/api/api-request.ts';
import { type ApiQuery, useApiQuery } from '../../../platform/api/use-api-query.ts';

/** Sends an authenticated request to the class server's instructor API. */
export type InstructorApi = <T>(call: ApiCall<T>, timeoutMs?: number) => Promise<Result<T, ApiError>>;

/** Creates an API client that authenticates with `token`. Calls `onSignedOut` if the server rejects it. */
export function createInstructorApi(token: string, onSignedOut: () => void): InstructorApi {
  return async (call, timeoutMs) => {
    const response = await apiRequest(call, { token, timeoutMs });
    if (!response.ok && response.error.code === 'notTrainer') onSignedOut();
    return response;
  };
}

const ApiContext = createContext<InstructorApi | null>(null);

export const InstructorApiProvider = ApiContext.Provider;

export function useInstructorApi(): InstructorApi {
  const api = useContext(ApiContext);
  if (api === null) throw new Error('useInstructorApi requires an InstructorApiProvider');
  return api;
}

/** Loads and validates a resource from the instructor API. See `useApiQuery`. */
export function useInstructorQuery<T>(call: ApiCall<T>, pollMs = 0): ApiQuery<T> {
  const api = useInstructorApi();
  return useApiQuery([call.url], () => api(call), pollMs);
}

/** Sends a request that changes data, and then reloads the page's data. */
export type SendChange = InstructorApi;

/** Returns a function that sends changes, and the error of the last change if it failed. */
export function useChanges(refresh: () => Promise<unknown>): readonly [SendChange, ApiError | null] {
  const api = useInstructorApi();
  const [failure, setFailure] = useState<ApiError | null>(null);
  const send = useCallback<SendChange>(
    async (...request) => {
      const response = await api(...request);
      setFailure(response.ok ? null : response.error);
      await refresh();
      return response;
    },
    [api, refresh],
  );
  return [send, failure];
}
