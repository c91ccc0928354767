import { useEffect, useState } from 'react';
import type { ClassRecord, DeskOverview } from '#classroom';
import type { Refused } from '../api/ask-server.ts';
import { useTrainerLink } from './trainer-link.ts';

/** The server's current view of a class and its desks. */
export interface ClassNow {
  readonly class: ClassRecord;
  readonly desks: readonly DeskOverview[];
  /** The server's wall-clock time in ms. */
  readonly clock: number;
}

const LOOK_EVERY_MS = 1000;

/**
 * Loads a class. If a request fails, the last data is returned along with the error.
 *
 * @param isLive whether to keep polling after the first successful request
 */
export function useClass(
  classId: string,
  isLive: boolean,
): {
  readonly now: ClassNow | null;
  readonly problem: Refused | null;
} {
  const ask = useTrainerLink();
  const [now, setNow] = useState<ClassNow | null>(null);
  const [problem, setProblem] = useState<Refused | null>(null);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isWanted = true;
    const look = async () => {
      const answer = await ask<ClassNow>('GET', `classes/${classId}/desks${isLive ? '?live' : ''}`);
      if (!isWanted) return;
      if (answer.ok) setNow(answer.value);
      setProblem(answer.ok ? null : answer.error);
      if (isLive || !answer.ok) timer = setTimeout(() => void look(), LOOK_EVERY_MS);
    };
    void look();
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [ask, classId, isLive]);
  return { now, problem };
}
