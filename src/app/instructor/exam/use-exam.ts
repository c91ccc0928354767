import { useCallback, useEffect, useState } from 'react';
import type { HeldOverview } from '#exam';
import type { Refused } from '../../api/ask-server.ts';
import { useTrainerLink } from '../trainer-link.ts';

const LOOK_EVERY_MS = 2000;

/**
 * Polls an exam session. If a request fails, the last data is returned along with the error. `act` sends a
 * request and then refreshes the data.
 */
export function useExam(classId: string): {
  readonly now: HeldOverview | null;
  readonly problem: Refused | null;
  readonly act: (path: string, body?: unknown, method?: 'POST' | 'DELETE') => void;
} {
  const ask = useTrainerLink();
  const [now, setNow] = useState<HeldOverview | null>(null);
  const [problem, setProblem] = useState<Refused | null>(null);
  const look = useCallback(async () => {
    const answer = await ask<HeldOverview>('GET', `exams/${classId}`);
    if (answer.ok) setNow(answer.value);
    setProblem(answer.ok ? null : answer.error);
  }, [ask, classId]);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isWanted = true;
    const again = async () => {
      await look();
      if (isWanted) timer = setTimeout(() => void again(), LOOK_EVERY_MS);
    };
    void again();
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [look]);
  const act = (path: string, body: unknown = {}, method: 'POST' | 'DELETE' = 'POST') => {
    void ask(method, path, method === 'POST' ? body : undefined).then((answer) =>
      answer.ok ? look() : setProblem(answer.error),
    );
  };
  return { now, problem, act };
}
