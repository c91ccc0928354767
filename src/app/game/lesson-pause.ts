import { createStore, type Store } from '../platform/store/external-store.ts';
import type { Game } from './game.ts';

/** The clock is waiting for the trainee to read a step of the coach's explanation (T7). */
export interface LessonPause {
  readonly proceed: () => void;
  /** The real time at which the step appeared. */
  readonly shownAt: number;
}

/** A click within this time was meant for whatever the screen showed before. */
const REACTION_MS = 900;

const pauseByGame = new WeakMap<Game, Store<LessonPause | null>>();

export function getLessonPause(game: Game): Store<LessonPause | null> {
  const store = pauseByGame.get(game) ?? createStore<LessonPause | null>(null);
  pauseByGame.set(game, store);
  return store;
}

/** Continues the lesson, unless the press is a late click or the second half of a double-click. */
export function continueLesson({ proceed, shownAt }: LessonPause, pointerType: string): void {
  const isClick = pointerType === 'mouse' || pointerType === 'touch';
  if (!isClick || performance.now() - shownAt >= REACTION_MS) proceed();
}
