import { isClockForced } from '#session';
import type { Game } from '../../game/game.ts';
import { getLessonPause } from '../../game/lesson-pause.ts';
import { findLessonStep, type LessonStep } from './lesson-steps.ts';

/** The steps that the trainee has read. They outlast the coach, which a dialog box unmounts. */
const readByGame = new WeakMap<Game, Set<string>>();

/** Returns the current step of a level that introduces failovers with the coach. */
export const findGuidedStep = ({ session, disclosure }: Game, isSimple: boolean): LessonStep | null =>
  session.level.coach === 'on' ? findLessonStep(session.frame().world, disclosure, isSimple) : null;

/**
 * Holds the clock at each step until the trainee continues, and ends any skip there (T7). A clock that the
 * instructor or real-time mode controls is never held. Returns a function that releases the clock.
 */
export function holdClockForLesson(game: Game, isSimple: boolean): () => void {
  const { session, pacer, isLed } = game;
  const read = readByGame.get(game) ?? new Set<string>();
  readByGame.set(game, read);
  let held: { readonly key: string; readonly release: () => void } | null = null;

  function release(): void {
    held?.release();
    held = null;
    getLessonPause(game).set(null);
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
    getLessonPause(game).set({ proceed: () => proceed(step), shownAt: performance.now() });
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
