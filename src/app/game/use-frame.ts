import { useCallback, useRef, useSyncExternalStore } from 'react';
import type { World } from '#domain';
import { isSameExceptForTime } from '#domain/selectors';
import type { Pacer, PaceStatus, Session } from '#session';

/** Selects a value from the session, and rerenders only if a frame changes its identity. */
export function useSessionValue<T>(session: Session, select: (world: World) => T): T {
  const subscribe = useCallback((listener: () => void) => session.subscribe(listener), [session]);
  return useSyncExternalStore(subscribe, () => select(session.frame().world));
}

/** Returns the current world and rerenders on each frame. The pacer throttles idle frames. */
export function useWorld(session: Session): World {
  return useSessionValue(session, (world) => world);
}

/** Like `useWorld`, but while only the clock advances, it rerenders once per simulated second. */
export function useThrottledWorld(session: Session): World {
  const shown = useRef(session.frame().world);
  return useSessionValue(session, (world) => {
    const isSameSecond = Math.floor(world.now / 1000) === Math.floor(shown.current.now / 1000);
    if (!isSameSecond || !isSameExceptForTime(shown.current, world)) shown.current = world;
    return shown.current;
  });
}

/** Returns the pace and its reason, and rerenders when they change. */
export function usePaceStatus(pacer: Pacer): PaceStatus {
  const subscribe = useCallback((listener: () => void) => pacer.subscribe(listener), [pacer]);
  return useSyncExternalStore(subscribe, () => pacer.status());
}
