import { isClockForced } from '#session';
import type { Game } from '../../game/game.ts';
import { findLessonStep, isLastLessonStep, type LessonStep } from './lesson-steps.ts';

/** The second half of a double-click would end a skip that has already started, so the skip waits this long. */
const DOUBLE_CLICK_MS = 500;

/** Returns the current step of a level that introduces failovers with the coach. */
export const findGuidedStep = ({ session, disclosure }: Game, isSimple: boolean): LessonStep | null =>
  session.level.coach === 'on' ? findLessonStep(session.frame().world, disclosure, isSimple) : null;

/**
 * Holds the clock at each step until the trainee continues, and ends any skip there (T7). A clock that the
 * instructor or real-time mode controls is never held. Returns a function that releases the clock.
 */
export function holdClockForLesson(game: Game, isSimple: boolean): () => void {
  const { session, pacer, isLed } = game;
  const { pause, read } = game.lesson;
  let held: { readonly key: string; readonly release: () => void } | null = null;
  let skipTimer: ReturnType<typeof setTimeout> | undefined;

  function release(): void {
    held?.release();
    held = null;
    pause.set(null);
  }

  function proceed(step: LessonStep): void {
    read.add(step.key);
    release();
    if (pacer.status().reason === 'paused') pacer.resume();
    if (step.id === 'test' || isLastLessonStep(step, isSimple))
      skipTimer = setTimeout(() => skipRestOf(step), DOUBLE_CLICK_MS);
  }

  function skipRestOf({ key }: LessonStep): void {
    const { pace } = pacer.status();
    if (typeof pace === 'number' && findGuidedStep(game, isSimple)?.key === key) pacer.skip();
  }

  function update(): void {
    const canHold =
      game.can.controls && game.roles.operator && !isLed.get() && !isClockForced(session.frame().world);
    const found = canHold ? findGuidedStep(game, isSimple) : null;
    const step = found === null || read.has(found.key) ? null : found;
    if (step?.key === held?.key) return;
    release();
    if (step === null) return;
    if (pacer.status().reason === 'skipping') pacer.skip();
    held = { key: step.key, release: pacer.hold() };
    pause.set({ proceed: () => proceed(step), shownAt: performance.now() });
  }

  const subscriptions = [
    session.subscribe(({ jump }) => {
      if (jump) read.clear();
      update();
    }),
    isLed.subscribe(update),
  ];
  update();
  return () => {
    for (const unsubscribe of subscriptions) unsubscribe();
    clearTimeout(skipTimer);
    release();
  };
}
