import fc from 'fast-check';
import { ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import { createSession, type Session } from '#session';
import { randomSteps, resolveRandomStep } from '../properties/random-steps.ts';

/** Submits `count` random trainee commands, with waits of up to a minute. The run can end before that. */
export function playRandomCommands(level: CompiledLevel, seed: number, count: number): Session {
  const session = createSession({ level, seed });
  for (const step of fc.sample(randomSteps, { seed, numRuns: count }).flat()) {
    if (session.log().length === count) break;
    const action = resolveRandomStep(session.frame().world, step);
    if (action === null || !('command' in action)) continue;
    session.submit(action.command);
    session.advanceTo(ms(session.frame().world.now + Math.min(step.waitMs, 60_000)));
  }
  return session;
}
