import { useCallback, useInsertionEffect, useRef } from 'react';

/**
 * Returns a function that keeps its identity and calls the latest `handler`. Use it to pass an event handler
 * to a memoized component. Do not call the function while rendering.
 */
export function useStableCallback<Args extends readonly unknown[], Result>(
  handler: (...args: Args) => Result,
): (...args: Args) => Result {
  const latest = useRef(handler);
  useInsertionEffect(() => {
    latest.current = handler;
  });
  return useCallback((...args) => latest.current(...args), []);
}
