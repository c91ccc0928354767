import { useEffect } from 'react';
import type { Game } from '../game/game.ts';

/** Pauses the simulation while the component is mounted, then restores the previous speed. */
export function useStandingClock({ pacer }: Game): void {
  useEffect(() => {
    const before = pacer.pace();
    pacer.setPace('paused');
    return () => pacer.setPace(before);
  }, [pacer]);
}
