import { useCallback, useEffect, useState } from 'react';
import type { ExamSessionOverview } from '#exam';
import type { ApiError } from '../../api/api-request.ts';
import { useInstructorApi } from '../instructor-api.ts';

const POLL_MS = 2000;

/**
 * Polls an exam session. If a request fails, the last data is returned along with the error. `act` sends a
 * request and then refreshes the data.
 */
export function useExamSession(classId: string): {
  readonly now: ExamSessionOverview | null;
  readonly problem: ApiError | null;
  readonly act: (path: string, body?: unknown, method?: 'POST' | 'DELETE') => void;
} {
  const api = useInstructorApi();
  const [now, setNow] = useState<ExamSessionOverview | null>(null);
  const [problem, setProblem] = useState<ApiError | null>(null);
  const refresh = useCallback(async () => {
    const response = await api<ExamSessionOverview>('GET', `exams/${classId}`);
    if (response.ok) setNow(response.value);
    setProblem(response.ok ? null : response.error);
  }, [api, classId]);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isActive = true;
    const poll = async () => {
      await refresh();
      if (isActive) timer = setTimeout(() => void poll(), POLL_MS);
    };
    void poll();
    return () => {
      isActive = false;
      clearTimeout(timer);
    };
  }, [refresh]);
  const act = (path: string, body: unknown = {}, method: 'POST' | 'DELETE' = 'POST') => {
    void api(method, path, method === 'POST' ? body : undefined).then((response) =>
      response.ok ? refresh() : setProblem(response.error),
    );
  };
  return { now, problem, act };
}
