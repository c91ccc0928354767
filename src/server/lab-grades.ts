import {
  type AttemptResult,
  findUngradedAttempts,
  type GradingPolicy,
  getCutoff,
  isGradableAttempt,
  selectCountedAttempt,
} from '#classroom';
import { getDiagnosisPoints, getMedalPoints } from '#exam';
import type { AttemptVerifier } from './attempt-verifier.ts';
import { isLabSeat, type Lab } from './class-kinds.ts';
import { type Checkpoint, findCheckpoints, isStarted, saveCheckpointResult } from './store/checkpoints.ts';
import type { ClassStore } from './store/class-store.ts';

/** A seat's verified attempts, and the policy that applies to its trainee. */
export interface LabWork {
  readonly seat: string;
  /** The number of the latest attempt, which may be in progress. */
  readonly attempt: number;
  readonly attempts: readonly AttemptResult[];
  readonly policy: GradingPolicy;
}

interface Services {
  readonly store: ClassStore;
  readonly attempts: AttemptVerifier;
}

/** Only a course can close a lab. Elsewhere, a trainee can leave a run for good at any time. */
const hasDeadlines = ({ parent }: Lab): boolean => parent !== undefined;

const pointsOf = (attempts: readonly AttemptResult[], policy: GradingPolicy): number =>
  selectCountedAttempt(attempts, policy.rule ?? 'best', policy)?.score?.points ?? -1;

/** Converts a verified result, whose points depend on the medal alone, to the lab's grading version. */
export function scoreAttempt({ grading, isCase }: Lab, result: AttemptResult): AttemptResult {
  const { score, row, hasSeenAnswer = false } = result;
  if (grading?.version !== 2 || !isCase || score === null) return result;
  const diagnosis = getDiagnosisPoints({ medal: score.medal, diagnosis: row?.diagnosis }, hasSeenAnswer);
  return { ...result, score: { ...score, points: getMedalPoints(score.points) + diagnosis, diagnosis } };
}

/**
 * Returns each seat's attempts with their points, including a run that was unfinished at the seat's cutoff, and
 * with the reason for any attempt that the policy excludes.
 */
export async function gradeLabWork(
  services: Services,
  lab: Lab,
  work: readonly LabWork[],
  now: number,
): Promise<ReadonlyMap<string, readonly AttemptResult[]>> {
  const unfinished = await gradeUnfinishedRuns(services, lab, work, now);
  return new Map(
    work.map(({ seat, attempts, policy }) => {
      const score = (results: readonly AttemptResult[]) => results.map((one) => scoreAttempt(lab, one));
      const [ended, cutOff] = [score(attempts), score(withUnfinishedRun(attempts, unfinished.get(seat)))];
      // Without a deadline, the trainee may still be playing, so their run must not lower an earlier grade.
      const all = hasDeadlines(lab) || pointsOf(cutOff, policy) > pointsOf(ended, policy) ? cutOff : ended;
      const reasons = findUngradedAttempts(all, policy);
      const explain = (one: AttemptResult) => {
        const ungraded = reasons.get(one.attempt);
        return ungraded === undefined ? one : { ...one, ungraded };
      };
      return [seat, all.map(explain)];
    }),
  );
}

/** The unfinished run takes the place of whatever became of it later. */
function withUnfinishedRun(attempts: readonly AttemptResult[], run: AttemptResult | undefined) {
  if (run === undefined) return attempts;
  const later = attempts.find(({ attempt }) => attempt === run.attempt);
  const isFinishedLate = later?.score != null && later.row?.outcome !== 'running';
  return [
    ...attempts.filter((one) => one !== later),
    { ...run, ...(isFinishedLate && { isFinishedLate }) },
  ].sort((a, b) => a.attempt - b.attempt);
}

async function gradeUnfinishedRuns(services: Services, lab: Lab, work: readonly LabWork[], now: number) {
  const runs = new Map<string, AttemptResult>();
  if (lab.grading?.version !== 2) return runs;
  const byCutoff = new Map<number, Map<string, LabWork>>();
  for (const one of work) {
    const cutoff = hasDeadlines(lab) ? getCutoff(one.policy) : now;
    if (cutoff === undefined || cutoff > now || hasEndedBy(one, one.attempt, cutoff)) continue;
    byCutoff.set(cutoff, (byCutoff.get(cutoff) ?? new Map()).set(one.seat, one));
  }
  for (const [cutoff, seats] of byCutoff)
    for (const checkpoint of await findCheckpoints(services.store.db, [...seats.keys()], cutoff)) {
      const { seat, state } = checkpoint;
      if (!isStarted(state) || hasEndedBy(seats.get(seat), state.attempt, cutoff)) continue;
      const result = checkpoint.result ?? (await gradeCheckpoint(services, checkpoint));
      if (result !== null) runs.set(seat, { ...result, endedAt: Math.min(state.heard, cutoff) });
    }
  return runs;
}

const hasEndedBy = (work: LabWork | undefined, attempt: number, time: number): boolean =>
  work?.attempts.some(
    (one) => one.attempt === attempt && isGradableAttempt(one) && (one.endedAt ?? 0) <= time,
  ) ?? false;

async function gradeCheckpoint({ store, attempts }: Services, checkpoint: Checkpoint) {
  const seat = await store.seatBy('id', checkpoint.seat);
  if (!isLabSeat(seat)) return null;
  const result = await attempts.gradeUnfinished(seat, checkpoint.state);
  if (result.doubt === null) await saveCheckpointResult(store.db, checkpoint, result);
  return result;
}
