import { useCallback, useEffect, useState } from 'react';
import { isSandboxLevelId } from '../../platform/routes/sandbox-ids.ts';
import { useServices } from '../../platform/services.ts';
import { type ArchivedRun, readArchivedRuns } from '../../platform/store/runs.ts';

/** Returns the archived runs of all levels and a function that reloads them. */
export function useArchivedRuns(): readonly [readonly ArchivedRun[], () => void] {
  const { storage } = useServices();
  const [runs, setRuns] = useState<readonly ArchivedRun[]>([]);
  const read = useCallback(
    () =>
      void readArchivedRuns(storage).then((all) =>
        setRuns(all.filter(({ run }) => !isSandboxLevelId(run.levelId))),
      ),
    [storage],
  );
  useEffect(read, [read]);
  return [runs, read];
}
