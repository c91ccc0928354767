import { useEffect, useRef, useState } from 'react';
import { classRoutes } from '#api';
import type { ClassFindings } from '#classroom';
import { ok } from '#kernel';
import { useApiQuery } from '../../../platform/api/use-api-query.ts';
import { useInstructorApi } from '../data/instructor-api.ts';

const POLL_MS = 1000;

/**
 * Loads the findings of a course or an activity until none is pending, and again whenever `version` changes. With a
 * null ID, it loads nothing.
 */
export function useClassFindings(id: string | null, version = '') {
  const api = useInstructorApi();
  const [pollMs, setPollMs] = useState(0);
  const { data, problem, refresh } = useApiQuery<ClassFindings | null>(
    ['findings', id ?? ''],
    async () => (id === null ? ok(null) : api(classRoutes.getFindings({ id }))),
    pollMs,
  );
  const wanted = data?.pending ? POLL_MS : 0;
  if (pollMs !== wanted) setPollMs(wanted);
  const loaded = useRef(version);
  useEffect(() => {
    if (loaded.current !== version) void refresh();
    loaded.current = version;
  }, [version, refresh]);
  return { findings: data ?? null, problem };
}
