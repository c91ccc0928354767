import { useEffect, useState } from 'react';
import type { ClassRecord, DeskOverview } from '#classroom';
import type { Refused } from '../api/ask-server.ts';
import { useTrainerLink } from './trainer-link.ts';

/** A class as the server has found it. */
export interface ClassNow {
  readonly class: ClassRecord;
  readonly desks: readonly DeskOverview[];
  /** The server's wall-clock ms. */
  readonly clock: number;
}

const LOOK_EVERY_MS = 1000;

/**
 * Follows a class. What was seen last stays while the line is down, with the reason beside it.
 *
 * @param isLive false: one look is enough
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
