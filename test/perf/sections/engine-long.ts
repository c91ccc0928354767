import { hashOf, ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import { openSave, type Session } from '#session';
import { createIdleLevel, createIdleSession } from '../idle-level.ts';
import { type BenchSection, type Measurement, measureCpuMs, median } from '../measure.ts';

const BETWEEN_MOVES_MS = 5 * 60_000;
const MOVES_PER_DAY = 288;
const DAYS = 10;
const ROUNDS = 3;

/**
 * Checks that the engine does not slow down in a long run. Each result is relative to a baseline that is
 * measured in the same benchmark run.
 */
export const longRunBenchmark: BenchSection = {
  name: 'long',
  run: async () => {
    const level = createIdleLevel(DAYS);
    timeDay(createIdleSession(level, 1));
    const long = createIdleSession(level, 1);
    let dayMs = 0;
    let tenMs = 0;
    // A first day precedes each of the ten, so that changes in the machine's speed affect both figures.
    for (let day = 0; day < DAYS; day += 1) {
      dayMs += timeDay(createIdleSession(level, 1)) / DAYS;
      tenMs += timeDay(long);
    }
    const growth: Measurement = {
      name: 'Group move every five minutes: ten days vs. one day',
      value: tenMs / dayMs,
      unit: 'x',
      limit: 11,
      sense: 'at most',
      detail: `one day in ${dayMs.toFixed(0)} ms, ten days in ${tenMs.toFixed(0)} ms`,
    };
    return [growth, measureIncrementalSave(long), measureReplay(level)];
  },
};

/** Moves the Exchange Virtual Server's group back and forth between the nodes. */
function moveGroupRepeatedly(session: Session, moves: number): void {
  let { now } = session.frame().world;
  for (let move = 0; move < moves; move += 1) {
    const result = session.submit({ type: 'moveGroup', group: 'EVS1', to: '' });
    if (!result.ok) throw new Error(`Move ${move} was rejected: ${result.reason}`);
    now = ms(now + BETWEEN_MOVES_MS);
    session.advanceTo(now);
  }
}

const timeDay = (session: Session): number => measureCpuMs(() => moveGroupRepeatedly(session, MOVES_PER_DAY));

/** The game autosaves frequently, so a save must not serialize unchanged data again. */
function measureIncrementalSave(session: Session): Measurement {
  session.save();
  const rounds = Array.from({ length: ROUNDS }, () => {
    moveGroupRepeatedly(session, 1);
    const { world } = session.frame();
    const whole = measureCpuMs(() => hashOf(world));
    return { whole, again: measureCpuMs(() => session.save()) };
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
function measureReplay(level: CompiledLevel): Measurement {
  const rounds = Array.from({ length: ROUNDS }, () => {
    const session = createIdleSession(level, 1);
    const played = timeDay(session);
    const save = session.save();
    const replayed = measureCpuMs(() => {
      const opened = openSave(save, () => level);
      if (!opened.ok) throw new Error(`Cannot open the save: ${opened.error.code}`);
    });
    return { played, replayed };
  });
  const playedMs = median(rounds.map(({ played }) => played));
  const replayedMs = median(rounds.map(({ replayed }) => replayed));
  return {
    name: 'One-day run: replay from a save vs. original run',
    value: median(rounds.map(({ played, replayed }) => replayed / played)),
    unit: 'x',
    limit: 1.5,
    sense: 'at most',
    detail: `${replayedMs.toFixed(0)} ms vs. ${playedMs.toFixed(0)} ms`,
  };
}
