import { useEffect, useState } from 'react';
import type { DeskOverview } from '#classroom';
import type { ApiError } from '../../platform/api/api-request.ts';
import { useInstructorApi } from './instructor-api.ts';
import { loadSeatRunSummary, type SeatRunSummary } from './seat-runs.ts';

const RETRY_MS = 2000;

interface SeatRuns {
  readonly runs: readonly SeatRunSummary[];
  /** The number of seats that have been processed, including those whose run could not be loaded. */
  readonly done: number;
  readonly problem: ApiError | null;
}

/**
 * Returns the seats' run summaries as they load. Runs are replayed one by one to keep the page responsive, and
 * loading waits while the server cannot be reached.
 */
export function useSeatRuns(desks: readonly DeskOverview[]): SeatRuns {
  const api = useInstructorApi();
  const [shown, setShown] = useState<SeatRuns>({ runs: [], done: 0, problem: null });
  const key = JSON.stringify(desks.map(({ id, attempt }) => ({ id, attempt })));
  useEffect(() => {
    let isActive = true;
    const wanted: readonly Pick<DeskOverview, 'id' | 'attempt'>[] = JSON.parse(key);
    const loadNext = async (loaded: SeatRuns): Promise<void> => {
      const desk = wanted[loaded.done];
      if (desk === undefined || !isActive) return;
      const run = await loadSeatRunSummary(api, desk.id, desk.attempt);
      if (!isActive) return;
      if (!run.ok && run.error.code === 'noServer') {
        setShown({ ...loaded, problem: run.error });
        setTimeout(() => void loadNext(loaded), RETRY_MS);
        return;
      }
      const change = run.ok ? { runs: [...loaded.runs, run.value] } : { problem: run.error };
      const next = { ...loaded, ...change, done: loaded.done + 1 };
      setShown(next);
      void loadNext(next);
    };
    void loadNext({ runs: [], done: 0, problem: null });
    return () => {
      isActive = false;
    };
  }, [api, key]);
  return shown;
}
