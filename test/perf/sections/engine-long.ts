import { hashOf, ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import { openSave, type Session } from '#session';
import { type BenchSection, cpuMsOf, type Measurement, median } from '../measure.ts';
import { quietLevel, quietSession } from '../quiet-level.ts';

const BETWEEN_MOVES_MS = 5 * 60_000;
const MOVES_A_DAY = 288;
const DAYS = 10;
const ROUNDS = 3;

/**
 * Checks that the engine does not slow down in a long run. Each result is relative to a baseline that is
 * measured in the same benchmark run.
 */
export const engineLong: BenchSection = {
  name: 'long',
  run: async () => {
    const level = quietLevel(DAYS);
    moveToAndFro(quietSession(level, 1), MOVES_A_DAY);
    const days = Array.from({ length: ROUNDS }, () => {
      const session = quietSession(level, 1);
      return { session, cpuMs: cpuMsOf(() => moveToAndFro(session, MOVES_A_DAY)) };
    });
    const dayMs = median(days.map(({ cpuMs }) => cpuMs));
    const long = quietSession(level, 1);
    const tenMs = cpuMsOf(() => moveToAndFro(long, MOVES_A_DAY * DAYS));
    const growth: Measurement = {
      name: 'Group move every five minutes: ten days vs. one day',
      value: tenMs / dayMs,
      unit: 'x',
      limit: 11,
      sense: 'at most',
      detail: `one day in ${dayMs.toFixed(0)} ms, ten days in ${tenMs.toFixed(0)} ms`,
    };
    return [growth, laterSave(long), livedAgain(level, days.at(-1)?.session ?? long, dayMs)];
  },
};

/** Moves the Exchange Virtual Server's group back and forth between the nodes. */
function moveToAndFro(session: Session, moves: number): void {
  let { now } = session.frame().world;
  for (let move = 0; move < moves; move += 1) {
    const verdict = session.submit({ type: 'moveGroup', group: 'EVS1', to: '' });
    if (!verdict.ok) throw new Error(`Move ${move} was rejected: ${verdict.reason}`);
    now = ms(now + BETWEEN_MOVES_MS);
    session.advanceTo(now);
  }
}

/** The game autosaves frequently, so a save must not serialize unchanged data again. */
function laterSave(session: Session): Measurement {
  session.save();
  const rounds = Array.from({ length: ROUNDS }, () => {
    moveToAndFro(session, 1);
    const { world } = session.frame();
    const whole = cpuMsOf(() => hashOf(world));
    return { whole, again: cpuMsOf(() => session.save()) };
  });
  const whole = median(rounds.map((round) => round.whole));
  const again = median(rounds.map((round) => round.again));
  return {
    name: 'Ten-day run: incremental save vs. hashing the entire world',
    value: again / whole,
    unit: 'x',
    limit: 0.4,
    sense: 'at most',
    detail: `${again.toFixed(0)} ms vs. ${whole.toFixed(0)} ms`,
  };
}

/** Grading a class replays every run, so a replay must not cost much more than the original run. */
function livedAgain(level: CompiledLevel, session: Session, playedMs: number): Measurement {
  const save = session.save();
  const rounds = Array.from({ length: ROUNDS }, () =>
    cpuMsOf(() => {
      const opened = openSave(save, () => level);
      if (!opened.ok) throw new Error(`Cannot open the save: ${opened.error.code}`);
    }),
  );
  return {
    name: 'One-day run: replay from a save vs. original run',
    value: median(rounds) / playedMs,
    unit: 'x',
    limit: 1.5,
    sense: 'at most',
    detail: `${median(rounds).toFixed(0)} ms vs. ${playedMs.toFixed(0)} ms`,
  };
}
