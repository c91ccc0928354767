import { measureCost } from '../baseline.ts';
import { createIdleLevel, createIdleSession } from '../idle-level.ts';
import type { BenchSection } from '../measure.ts';
import { dayRows, playIdleDay } from '../simulated-day.ts';

/** Measures the cost of simulating a day with no failures. */
export const idleEngineBenchmark: BenchSection = {
  name: 'engine',
  run: async () => {
    const level = createIdleLevel(1);
    const cost = measureCost(() => {
      const session = createIdleSession(level, 1);
      return () =>
        playIdleDay(session.frame().world, (_, until) => {
          session.advanceTo(until);
          return session.frame().world;
        });
    });
    return dayRows('Idle day in level 1', cost, { baselines: 1.25, speed: 150_000 });
  },
};
