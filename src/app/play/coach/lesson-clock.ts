import { isClockForced } from '#session';
import type { Game } from '../../game/game.ts';
import { findLessonStep, type LessonStep } from './lesson-steps.ts';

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

  function release(): void {
    held?.release();
    held = null;
    pause.set(null);
  }

  function proceed({ id, key }: LessonStep): void {
    read.add(key);
    release();
    if (pacer.status().reason === 'paused') pacer.resume();
    if (id === 'test') pacer.skip();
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
    release();
  };
}
