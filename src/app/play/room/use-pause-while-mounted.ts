import { useEffect } from 'react';
import type { Game } from '../../game/game.ts';

/** Stops the clock while the component is mounted. A real-time run continues at normal speed. */
export function usePauseWhileMounted({ pacer }: Game): void {
  useEffect(() => pacer.hold(), [pacer]);
}
