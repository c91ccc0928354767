import { lostUserMs } from '#domain/selectors';
import type { CompiledScriptStep } from '#levels';
import { canStartLevel, getInitialWorld } from './initial-world.ts';
import { runScriptOnWorld } from './play-script.ts';
import type { Session } from './session-types.ts';

/** The result of playing one approach to a level. */
export interface ApproachOutcome {
  readonly lostUserMs: number;
  readonly isWon: boolean;
}

/** Compares the reference solution (`right`) with plausible alternatives that perform worse (`tempting`). */
export interface ApproachComparison {
  readonly right: ApproachOutcome;
  readonly tempting: readonly (ApproachOutcome & { readonly id: string })[];
}

/**
 * Plays the reference solution and each alternative approach on this seed. Returns null if no alternative
 * performs worse.
 */
export function compareSolutionToAlternatives({
  level,
  seed,
}: Pick<Session, 'level' | 'seed'>): ApproachComparison | null {
  if (level.tempting === undefined || !canStartLevel(level, seed)) return null;
  const getOutcome = (script: readonly CompiledScriptStep[]): ApproachOutcome => {
    const { world } = runScriptOnWorld(getInitialWorld(level, seed), script, level.setup.deadlineMs);
    return { lostUserMs: lostUserMs(world), isWon: world.goal.outcome === 'won' };
  };
  const right = getOutcome(level.reference);
  const tempting = level.tempting
    .map(({ id, script }) => ({ id, ...getOutcome(script) }))
    .filter((one) => !one.isWon || one.lostUserMs > right.lostUserMs);
  return tempting.length === 0 ? null : { right, tempting };
}
