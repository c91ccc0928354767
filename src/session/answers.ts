import { lostUserMs } from '#domain/selectors';
import type { ScriptedCommand } from '#levels';
import { playScript } from './play-script.ts';
import type { Session } from './session-types.ts';
import { canStart, startWorld } from './start-world.ts';

/** The result of playing one approach to a level. */
export interface AnswerCost {
  readonly lostUserMs: number;
  readonly isWon: boolean;
}

/** Compares the reference solution (`right`) with plausible alternatives that perform worse (`tempting`). */
export interface Answers {
  readonly right: AnswerCost;
  readonly tempting: readonly (AnswerCost & { readonly id: string })[];
}

/**
 * Plays the reference solution and each alternative approach on this seed. Returns null if no alternative
 * performs worse.
 */
export function answersTo({ level, seed }: Pick<Session, 'level' | 'seed'>): Answers | null {
  if (level.tempting === undefined || !canStart(level, seed)) return null;
  const costOf = (script: readonly ScriptedCommand[]): AnswerCost => {
    const { world } = playScript(startWorld(level, seed), script, level.setup.deadlineMs);
    return { lostUserMs: lostUserMs(world), isWon: world.goal.outcome === 'won' };
  };
  const right = costOf(level.reference);
  const tempting = level.tempting
    .map(({ id, script }) => ({ id, ...costOf(script) }))
    .filter((one) => !one.isWon || one.lostUserMs > right.lostUserMs);
  return tempting.length === 0 ? null : { right, tempting };
}
