import { useCallback, useEffect, useState } from 'react';
import { useServices } from '../../services/services.ts';
import { type ArchivedRun, readArchivedRuns } from '../../store/runs.ts';

/** Returns the archived runs and a function that reloads them. */
export function useArchivedRuns(): readonly [readonly ArchivedRun[], () => void] {
  const { storage } = useServices();
  const [runs, setRuns] = useState<readonly ArchivedRun[]>([]);
  const read = useCallback(() => void readArchivedRuns(storage).then(setRuns), [storage]);
  useEffect(read, [read]);
  return [runs, read];
}
