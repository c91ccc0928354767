import { useEffect, useState } from 'react';
import type { ClassRecord, DeskOverview } from '#classroom';
import type { ApiError } from '../api/api-request.ts';
import { useInstructorApi } from './instructor-api.ts';

/** The server's current view of a class and its desks. */
export interface ClassSnapshot {
  readonly class: ClassRecord;
  readonly desks: readonly DeskOverview[];
  /** The server's wall-clock time in ms. */
  readonly clock: number;
}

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
  const api = useInstructorApi();
  const [now, setNow] = useState<ClassSnapshot | null>(null);
  const [problem, setProblem] = useState<ApiError | null>(null);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isActive = true;
    const poll = async () => {
      const response = await api<ClassSnapshot>('GET', `classes/${classId}/desks${isLive ? '?live' : ''}`);
      if (!isActive) return;
      if (response.ok) setNow(response.value);
      setProblem(response.ok ? null : response.error);
      if (isLive || !response.ok) timer = setTimeout(() => void poll(), POLL_MS);
    };
    void poll();
    return () => {
      isActive = false;
      clearTimeout(timer);
    };
  }, [api, classId, isLive]);
  return { now, problem };
}
