import { useEffect } from 'react';
import type { Game } from '../../game/game.ts';

/** Pauses the simulation while the component is mounted, then restores the previous speed. */
export function usePauseWhileMounted({ pacer }: Game): void {
  useEffect(() => {
    const previousPace = pacer.pace();
    // A request to pause would start a real-time run that has not begun yet.
    if (previousPace === 'paused') return;
    pacer.setPace('paused');
    return () => pacer.setPace(previousPace);
  }, [pacer]);
}
