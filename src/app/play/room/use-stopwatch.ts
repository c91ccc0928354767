import { useEffect } from 'react';
import type { Session } from '#session';
import { getEffortStore } from '../../game/run-stores.ts';

/** Counts the seconds for which a run on the trainee's own is on the screen. */
export function useStopwatch(session: Session): void {
  useEffect(() => {
    const store = getEffortStore(session);
    if (store.get() === null) return;
    const timer = setInterval(() => {
      const effort = store.get();
      if (effort !== null && !document.hidden && session.frame().world.goal.outcome === 'running')
        store.set({ ...effort, seconds: effort.seconds + 1 });
    }, 1000);
    return () => clearInterval(timer);
  }, [session]);
}
