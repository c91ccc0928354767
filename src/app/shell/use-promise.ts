import { useEffect, useState } from 'react';

/**
 * Returns the result of `load`, or null while it is pending. Calls `load` again when `key` changes. A
 * rejection is rethrown to the nearest error boundary.
 */
export function usePromise<T>(begin: () => Promise<T>, key: string): T | null {
  const [state, setState] = useState<{ readonly key: string; readonly value: T } | null>(null);
  const [problem, setProblem] = useState<{ readonly error: unknown } | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the callback changes on every render; use `key`
  useEffect(() => {
    let isWanted = true;
    begin().then(
      (value) => isWanted && setState({ key, value }),
      (error: unknown) => isWanted && setProblem({ error }),
    );
    return () => {
      isWanted = false;
    };
  }, [key]);
  if (problem !== null) throw problem.error;
  return state?.key === key ? state.value : null;
}
