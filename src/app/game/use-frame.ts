import { useCallback, useRef, useSyncExternalStore } from 'react';
import type { World } from '#domain';
import { isSameExceptForTime } from '#domain/selectors';
import type { Pace, Pacer, Session } from '#session';

/** Returns the current world and rerenders on each frame. The pacer throttles idle frames. */
export function useWorld(session: Session): World {
  const subscribe = useCallback((listener: () => void) => session.subscribe(listener), [session]);
  return useSyncExternalStore(subscribe, () => session.frame().world);
}

/** Like `useWorld`, but while only the clock advances, it rerenders once per simulated second. */
export function useThrottledWorld(session: Session): World {
  const subscribe = useCallback((listener: () => void) => session.subscribe(listener), [session]);
  const shown = useRef(session.frame().world);
  return useSyncExternalStore(subscribe, () => {
    const { world } = session.frame();
    const isSameSecond = Math.floor(world.now / 1000) === Math.floor(shown.current.now / 1000);
    if (!isSameSecond || !isSameExceptForTime(shown.current, world)) shown.current = world;
    return shown.current;
  });
}

/** Returns the current simulation speed and rerenders when it changes. */
export function usePace(pacer: Pacer): Pace {
  const subscribe = useCallback((listener: () => void) => pacer.subscribe(listener), [pacer]);
  return useSyncExternalStore(subscribe, () => pacer.pace());
}
