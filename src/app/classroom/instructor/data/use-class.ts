import { type ClassSnapshot, labRoutes } from '#api';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { useInstructorQuery } from './instructor-api.ts';

const POLL_MS = 1000;

/**
 * Loads a class. If a request fails, the last data is returned along with the error.
 *
 * @param isLive whether to keep polling after the first successful request
 */
export function useClassSnapshot(
  classId: string,
  isLive: boolean,
): {
  readonly now: ClassSnapshot | null;
  readonly problem: ApiError | null;
} {
  const call = labRoutes.getDesks({ id: classId, query: { live: isLive } });
  const { data = null, problem } = useInstructorQuery(call, isLive ? POLL_MS : 0);
  return { now: data, problem };
}
