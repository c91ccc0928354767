import { createStore, type Store } from '../platform/store/external-store.ts';

/** The clock is waiting for the trainee to read a step of the coach's explanation (T7). */
export interface LessonPause {
  readonly proceed: () => void;
  /** The real time at which the step appeared. */
  readonly shownAt: number;
}

/** A click within this time was meant for whatever the screen showed before. */
export const REACTION_MS = 900;

/** The trainee's place in the coach's explanation. It outlasts the coach, which a dialog box unmounts. */
export interface Lesson {
  readonly pause: Store<LessonPause | null>;
  /** The keys of the steps that the trainee has read. */
  readonly read: Set<string>;
}

export const createLesson = (): Lesson => ({ pause: createStore<LessonPause | null>(null), read: new Set() });

/** Continues the lesson, unless the press is a late click or the second half of a double-click. */
export function continueLesson({ proceed, shownAt }: LessonPause, pointerType: string): void {
  const isClick = pointerType === 'mouse' || pointerType === 'touch';
  if (!isClick || performance.now() - shownAt >= REACTION_MS) proceed();
}
