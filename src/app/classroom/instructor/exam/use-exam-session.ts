import { useState } from 'react';
import { type ApiCall, examRoutes } from '#api';
import type { ExamSessionOverview } from '#exam';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { useInstructorApi, useInstructorQuery } from '../data/instructor-api.ts';

const POLL_MS = 2000;

/** Sends a request and then reloads the session. Resolves to the error, or to null on success. */
export type SessionRequest = (call: ApiCall) => Promise<ApiError | null>;

/** Sends a request whose error is shown on the dashboard. */
export type SessionAction = (call: ApiCall) => void;

/** Polls an exam session. If a request fails, the last data is returned along with the error. */
export function useExamSession(classId: string): {
  readonly overview: ExamSessionOverview | undefined;
  readonly problem: ApiError | null;
  readonly request: SessionRequest;
  readonly act: SessionAction;
} {
  const api = useInstructorApi();
  const { data, problem, refresh } = useInstructorQuery(examRoutes.getOverview({ id: classId }), POLL_MS);
  const [actionProblem, setActionProblem] = useState<ApiError | null>(null);
  const request: SessionRequest = async (call) => {
    const response = await api(call);
    if (!response.ok) return response.error;
    await refresh();
    return null;
  };
  const act: SessionAction = (call) => void request(call).then(setActionProblem);
  return { overview: data, problem: problem ?? actionProblem, request, act };
}
