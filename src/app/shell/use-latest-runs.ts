import { useEffect, useState } from 'react';
import { isSandboxLevelId } from '../platform/routes/sandbox-ids.ts';
import { useServices } from '../platform/services.ts';
import { type RunRecord, readLatestRuns } from '../platform/store/runs.ts';

/** Returns each level's latest run, newest first, or null while they are loading. Omits sandbox runs. */
export function useLatestRuns(): readonly RunRecord[] | null {
  const { storage } = useServices();
  const [runs, setRuns] = useState<readonly RunRecord[] | null>(null);
  useEffect(() => {
    let isActive = true;
    readLatestRuns(storage).then(
      (found) => isActive && setRuns(found.filter(({ levelId }) => !isSandboxLevelId(levelId))),
      () => isActive && setRuns([]),
    );
    return () => {
      isActive = false;
    };
  }, [storage]);
  return runs;
}
