import { type Doubt, Follower, type Order } from '#classroom';
import { simVersion } from '#domain';
import type { CompiledLevel } from '#levels';
import { replayEarlierRules } from '#released';
import { type RecordedRun, segmentsOf } from '#session';
import { prepareSetup } from './setup-scheduler.ts';

export type Verification =
  | { readonly follower: Follower; readonly doubt: null }
  | { readonly follower: Follower | null; readonly doubt: Doubt };

export interface RunContext {
  readonly level: CompiledLevel;
  readonly seed: number;
  readonly orders: readonly Order[];
  /** The rules version when the class or exam session was created. */
  readonly oldestRules: number;
}

export const UNSUPPORTED_RULES: Doubt = { seq: null, why: 'rules' };

/** Verifies a run from its start. The returned replayer can then continue with later entries. */
export async function followRun(
  { level, seed, orders, oldestRules }: RunContext,
  run: RecordedRun,
): Promise<Verification> {
  if (segmentsOf(run).some((segment) => segment.simVersion < oldestRules))
    return { follower: null, doubt: UNSUPPORTED_RULES };
  if (segmentsOf(run)[0]?.simVersion === simVersion) await prepareSetup(level, seed);
  const started = await replayEarlierRules(level, seed, run);
  if (!started.ok) return { follower: null, doubt: started.error };
  // A hash made under earlier rules has just been checked by the engine for those rules.
  const hash = run.simVersion === simVersion ? run.hash : null;
  return continueRun(new Follower(level, seed, started.value), orders, { ...run, hash });
}

export function continueRun(follower: Follower, orders: readonly Order[], update: RecordedRun): Verification {
  const replayed = follower.take(update.entries, orders, update);
  return replayed.ok ? { follower, doubt: null } : { follower, doubt: replayed.error };
}
