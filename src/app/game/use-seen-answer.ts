import { useSyncExternalStore } from 'react';
import { hasSeenAnswerHint } from '#session';
import type { Game } from './game.ts';

/** Whether the trainee has forfeited the diagnosis points of a graded run through the answer hint or an earlier debrief. */
export function useHasSeenAnswer({ grading, session, director }: Game): boolean {
  return useSyncExternalStore(
    director.subscribe,
    () => grading !== null && (grading.hasSeenAnswer || hasSeenAnswerHint(session.level, director.shown())),
  );
}
