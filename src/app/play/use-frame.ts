import { useCallback, useSyncExternalStore } from 'react';
import type { World } from '#domain';
import type { Pace, Pacer, Session } from '#session';

/** Returns the current world and rerenders on each frame. The pacer throttles idle frames. */
export function useWorld(session: Session): World {
  const subscribe = useCallback((listener: () => void) => session.subscribe(listener), [session]);
  return useSyncExternalStore(subscribe, () => session.frame().world);
}

/** Returns the current simulation speed and rerenders when it changes. */
export function usePace(pacer: Pacer): Pace {
  const subscribe = useCallback((listener: () => void) => pacer.subscribe(listener), [pacer]);
  return useSyncExternalStore(subscribe, () => pacer.pace());
}
