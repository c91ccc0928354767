import { publicRoutes } from '#api';
import { apiRequest } from './api-request.ts';
import { useApiQuery } from './use-api-query.ts';

/** Whether the class server deletes classes when they expire. Undefined until it has answered. */
export function useDeletesExpired(): boolean | undefined {
  const call = publicRoutes.getAbout();
  return useApiQuery([call.url], () => apiRequest(call)).data?.deletesExpired;
}
