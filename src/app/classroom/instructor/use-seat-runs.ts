import { useEffect, useState } from 'react';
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
export function useSeatRuns(seats: readonly string[]): SeatRuns {
  const api = useInstructorApi();
  const [shown, setShown] = useState<SeatRuns>({ runs: [], done: 0, problem: null });
  const key = seats.join();
  useEffect(() => {
    let isActive = true;
    const ids = key === '' ? [] : key.split(',');
    const loadNext = async (loaded: SeatRuns): Promise<void> => {
      const id = ids[loaded.done];
      if (id === undefined || !isActive) return;
      const run = await loadSeatRunSummary(api, id);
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
