import { useCallback, useEffect, useState } from 'react';
import { useServices } from '../../services/services.ts';
import { type AsideRun, readAsideRuns } from '../../store/runs.ts';

/** The runs that were put aside, and the way to read them anew. */
export function useAsideRuns(): readonly [readonly AsideRun[], () => void] {
  const { keeper } = useServices();
  const [runs, setRuns] = useState<readonly AsideRun[]>([]);
  const read = useCallback(() => void readAsideRuns(keeper).then(setRuns), [keeper]);
  useEffect(read, [read]);
  return [runs, read];
}
