import { useCallback, useRef, useSyncExternalStore } from 'react';
import type { World } from '#domain';
import { rows } from '#domain/selectors';
import type { Session } from '#session';

/** The simulated time between progress updates while a job is running. */
const PROGRESS_STEP_MS = 500;

/** Selects a primitive value from the latest world and re-renders only when that value changes. */
export function useWorldValue<T extends string | number | boolean>(
  session: Session,
  select: (world: World) => T,
): T {
  const subscribe = useCallback((listener: () => void) => session.subscribe(listener), [session]);
  return useSyncExternalStore(subscribe, () => select(session.frame().world));
}

/**
 * Returns the world for rendering consoles. To avoid needless renders, it ignores frames in which only the
 * clock advanced, unless a running job's progress needs updating.
 */
export function useWorld(session: Session): World {
  const subscribe = useCallback((listener: () => void) => session.subscribe(listener), [session]);
  const shown = useRef<World | null>(null);
  return useSyncExternalStore(subscribe, () => {
    const { world } = session.frame();
    if (shown.current === null || hasVisibleChanges(shown.current, world)) shown.current = world;
    return shown.current;
  });
}

/** Whether consoles must re-render when the world changes from `before` to `after`. */
export function hasVisibleChanges(before: World, after: World): boolean {
  const same =
    before.entities === after.entities &&
    before.charts === after.charts &&
    before.cluster === after.cluster &&
    before.events === after.events;
  if (!same) return true;
  const hasJob = rows(after, 'job').some((job) => job.state === 'running');
  return hasJob && Math.abs(after.now - before.now) >= PROGRESS_STEP_MS;
}
