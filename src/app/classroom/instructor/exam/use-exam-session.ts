import { useState } from 'react';
import type { ExamSessionOverview } from '#exam';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { useInstructorApi, useInstructorQuery } from '../instructor-api.ts';
import { examOverviewSchema } from './exam-schemas.ts';

const POLL_MS = 2000;

/** Sends a request and then reloads the session. Resolves to the error, or to null on success. */
export type SessionRequest = (
  path: string,
  body?: unknown,
  method?: 'POST' | 'DELETE',
) => Promise<ApiError | null>;

/** Sends a request whose error is shown on the dashboard. */
export type SessionAction = (...request: Parameters<SessionRequest>) => void;

/** Polls an exam session. If a request fails, the last data is returned along with the error. */
export function useExamSession(classId: string): {
  readonly overview: ExamSessionOverview | undefined;
  readonly problem: ApiError | null;
  readonly request: SessionRequest;
  readonly act: SessionAction;
} {
  const api = useInstructorApi();
  const { data, problem, refresh } = useInstructorQuery(`exams/${classId}`, examOverviewSchema, POLL_MS);
  const [actionProblem, setActionProblem] = useState<ApiError | null>(null);
  const request: SessionRequest = async (path, body = {}, method = 'POST') => {
    const response = await api(method, path, method === 'POST' ? body : undefined);
    if (!response.ok) return response.error;
    await refresh();
    return null;
  };
  const act: SessionAction = (...args) => void request(...args).then(setActionProblem);
  return { overview: data, problem: problem ?? actionProblem, request, act };
}
