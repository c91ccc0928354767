import { type InstructorCommand, LogReplayer, type VerificationFailure } from '#classroom';
import { simVersion } from '#domain';
import type { CompiledLevel } from '#levels';
import { replayEarlierRuleSegments, withArchivedPar } from '#released';
import { listRunSegments, type RecordedRun } from '#session';
import { precomputeInitialWorld } from './setup-scheduler.ts';

export type VerificationOutcome =
  | { readonly follower: LogReplayer; readonly doubt: null }
  | { readonly follower: LogReplayer | null; readonly doubt: VerificationFailure };

export interface ExpectedRunParameters {
  readonly level: CompiledLevel;
  readonly seed: number;
  readonly orders: readonly InstructorCommand[];
  /** The oldest rules version that a run may use: the one with which the class or exam session began. */
  readonly oldestRules: number;
}

export const UNSUPPORTED_RULES_FAILURE: VerificationFailure = { seq: null, why: 'rules' };

/** Verifies a run from its start. The returned replayer can then continue with later entries. */
export async function verifyFromStart(
  { level: stored, seed, orders, oldestRules }: ExpectedRunParameters,
  run: RecordedRun,
): Promise<VerificationOutcome> {
  if (listRunSegments(run)[0]?.simVersion === simVersion) await precomputeInitialWorld(stored, seed);
  const level = run.simVersion === simVersion ? await withArchivedPar(stored, seed, oldestRules) : stored;
  const started = await replayEarlierRuleSegments(level, seed, run, oldestRules);
  if (!started.ok) return { follower: null, doubt: started.error };
  // Skip a hash from earlier rules, because the engine for those rules has just checked it.
  const hash = run.simVersion === simVersion ? run.hash : null;
  return continueVerification(new LogReplayer(level, seed, started.value), orders, { ...run, hash });
}

export function continueVerification(
  follower: LogReplayer,
  orders: readonly InstructorCommand[],
  update: RecordedRun,
): VerificationOutcome {
  const replayed = follower.replay(update.entries, orders, update);
  return replayed.ok ? { follower, doubt: null } : { follower, doubt: replayed.error };
}
