import { useEffect, useState } from 'react';

/**
 * Returns the result of `load`, or null while it is pending. Calls `load` again when `key` changes. A
 * rejection is rethrown to the nearest error boundary.
 */
export function useResolvedValue<T>(load: () => Promise<T>, key: string): T | null {
  const [state, setState] = useState<{ readonly key: string; readonly value: T } | null>(null);
  const [problem, setProblem] = useState<{ readonly error: unknown } | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the callback changes on every render; use `key`
  useEffect(() => {
    let isActive = true;
    load().then(
      (value) => isActive && setState({ key, value }),
      (error: unknown) => isActive && setProblem({ error }),
    );
    return () => {
      isActive = false;
    };
  }, [key]);
  if (problem !== null) throw problem.error;
  return state?.key === key ? state.value : null;
}
