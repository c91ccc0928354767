import { useId, useState } from 'react';
import type { DeskOverview } from '#classroom';
import { ok } from '#kernel';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { useApiQuery } from '../../../platform/api/use-api-query.ts';
import { useInstructorApi } from '../data/instructor-api.ts';
import { loadSeatRunSummary, type SeatRunSummary } from '../data/seat-runs.ts';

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
  const key = JSON.stringify(desks.map(({ id, attempt }) => [id, attempt]));
  const empty: SeatRuns & { readonly key: string } = { key, runs: [], done: 0, problem: null };
  const [loaded, setLoaded] = useState(empty);
  if (loaded.key !== key) setLoaded(empty);
  const { problem } = useApiQuery([useId(), loaded.key, String(loaded.done)], async () => {
    const desk = desks[loaded.done];
    if (desk === undefined) return ok(null);
    const run = await loadSeatRunSummary(api, desk.id, desk.attempt);
    if (!run.ok && run.error.code === 'noServer') return run;
    const change = run.ok ? { runs: [...loaded.runs, run.value] } : { problem: run.error };
    // The list of desks can have changed in the meantime.
    setLoaded((latest) =>
      latest.key === key && latest.done === loaded.done
        ? { ...latest, ...change, done: latest.done + 1 }
        : latest,
    );
    return ok(null);
  });
  return { ...loaded, problem: problem ?? loaded.problem };
}
