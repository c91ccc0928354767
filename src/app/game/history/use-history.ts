import { useEffect } from 'react';
import { allowsUndo } from '#session';
import type { Game } from '../game.ts';
import type { SaveProblem } from '../run-request.ts';
import { useSessionValue } from '../use-frame.ts';
import { prepareHistory } from './prepare-history.ts';

/** Starts replaying a resumed run's history as soon as the user could undo, review or retry a part of it. */
export function useHistory({ session }: Game, onDamaged: (problem: SaveProblem) => void): void {
  const canGoBack = useSessionValue(
    session,
    (world) => world.goal.outcome !== 'running' || allowsUndo(world),
  );
  useEffect(() => {
    if (!canGoBack) return;
    let isMounted = true;
    void prepareHistory(session).then((error) => {
      if (isMounted && error !== null) onDamaged({ kind: 'saveProblem', error, save: session.save() });
    });
    return () => {
      isMounted = false;
    };
  }, [session, canGoBack, onDamaged]);
}
