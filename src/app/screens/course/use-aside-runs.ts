import { useCallback, useEffect, useState } from 'react';
import { useServices } from '../../services/services.ts';
import { type AsideRun, readAsideRuns } from '../../store/runs.ts';

/** Returns the archived runs and a function that reloads them. */
export function useAsideRuns(): readonly [readonly AsideRun[], () => void] {
  const { keeper } = useServices();
  const [runs, setRuns] = useState<readonly AsideRun[]>([]);
  const read = useCallback(() => void readAsideRuns(keeper).then(setRuns), [keeper]);
  useEffect(read, [read]);
  return [runs, read];
}
