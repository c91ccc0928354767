import type { LogEntry, VerificationFailure } from '#classroom';
import { CLOSING_MS, WRAP_UP_MS } from '#domain/selectors';
import type { GradableRunReport, LabRun } from '#exam';
import type { CompiledLevel } from '#levels';
import { closeAsItStands } from '#released';
import { FIRST_RECORDED_RULES_VERSION, getExamReport } from '#session';
import { verifyFromStart } from './verify-run.ts';

/** The result of replaying an exam lab: its save and report, or the reason that verification failed. */
export type LabReplayResult =
  | { readonly ok: true; readonly save: unknown; readonly report: GradableRunReport }
  | { readonly ok: false; readonly doubt: VerificationFailure };

/** How far a run may extend past the level's deadline. Longer runs are rejected without a replay. */
const MAX_OVERRUN_MS = WRAP_UP_MS + 2 * CLOSING_MS;

/**
 * Verifies an exam lab by replaying it, and returns its save and report. Only the candidate's commands are
 * allowed. `oldestRules` is the exam session's rules version.
 */
export async function replayExamLab(
  level: CompiledLevel,
  seed: number,
  run: LabRun,
  oldestRules = FIRST_RECORDED_RULES_VERSION,
): Promise<LabReplayResult> {
  const entries = run.entries as readonly LogEntry[];
  if (Math.max(run.now, entries.at(-1)?.at ?? 0) > level.setup.deadlineMs + MAX_OVERRUN_MS)
    return { ok: false, doubt: { seq: null, why: 'time' } };
  const { follower, doubt } = await verifyFromStart(
    { level, seed, orders: [], oldestRules },
    { simVersion: oldestRules, ...run, entries },
  );
  if (doubt !== null) return { ok: false, doubt };
  // A candidate who met the objectives has completed the lab, whether or not they closed the incident.
  const { session } = await closeAsItStands(follower.session);
  return { ok: true, save: session.save(), report: getExamReport(session) };
}
