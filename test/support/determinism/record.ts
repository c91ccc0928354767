import type { CompiledLevel } from '#levels';
import { createSession, runScript } from '#session';
import type { RecordedRun } from './replay-strategies.ts';

/** Plays the level's reference solution and returns its command log and final hash. */
export function recordSolution(level: CompiledLevel, seed: number): RecordedRun & { readonly hash: string } {
  const session = createSession({ level, seed });
  runScript(session, session.level.reference, level.setup.deadlineMs);
  const { world } = session.frame();
  if (world.goal.outcome !== 'won') throw new Error(`The reference solution fails with seed ${seed}.`);
  return { seed, log: session.log(), endMs: world.now, hash: session.hash() };
}
