import {
  type AttemptResult,
  findUngradedAttempts,
  type GradingPolicy,
  getCutoff,
  getLabActivity,
  isGradableAttempt,
  lacksOnlyReport,
  REPORT_GRACE_MS,
  type ReportedDeskState,
  selectCountedAttempt,
  withTimelyReport,
} from '#classroom';
import { getDiagnosisPoints, getMedalPoints } from '#exam';
import { hadReportGrace } from '#released';
import { isLabSeat, type Lab } from '../classes/class-kinds.ts';
import {
  asOfLastChange,
  type Checkpoint,
  findCheckpoints,
  isStarted,
  saveCheckpointResult,
  saveCheckpoints,
} from '../store/checkpoints.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { Attendance } from '../store/tables.ts';
import type { AttemptVerifier } from './attempt-verifier.ts';

/** An open run is replayed for its latest figures only after it has been unchanged for this long. */
const SETTLED_MS = 3000;

/** A seat's verified attempts, and the policy that applies to its trainee. */
export interface LabWork {
  readonly seat: string;
  /** The number of the latest attempt, which may be in progress. */
  readonly attempt: number;
  readonly attempts: readonly AttemptResult[];
  /** The desk's latest state. Without it, an unfinished run has the same points, but its figures can be older. */
  readonly state?: ReportedDeskState;
  readonly policy: GradingPolicy;
  /** Present for a team member, who is graded only on the attempts in which they took part. */
  readonly attendance?: Attendance | undefined;
  /**
   * Wall-clock times at which the trainee was given a grade, such as a deadline that was later extended. Under
   * grading version 2, work after such a time can raise the grade but cannot lower it.
   */
  readonly gradedAt: readonly number[];
}

export interface LabGrade {
  /** The attempts with their points, including a run that is graded as it stood. */
  readonly attempts: readonly AttemptResult[];
  readonly counted: AttemptResult | null;
  /** The end of the grace period, while a report can still change the grade. */
  readonly reportDueAt?: number | undefined;
}

interface Services {
  readonly store: ClassStore;
  readonly attempts: AttemptVerifier;
}

/** Returns the run that a seat had not finished at a wall-clock time. */
type UnfinishedRuns = (seat: string, time: number | undefined) => AttemptResult | undefined;

/** Converts a verified result, whose points depend on the medal alone, to the lab's grading version. */
export function scoreAttempt(lab: Lab, result: AttemptResult): AttemptResult {
  const { score, row, hasSeenAnswer = false } = result;
  if (lab.grading?.version !== 2 || !getLabActivity(lab).hasDiagnosis || score === null) return result;
  const diagnosis = getDiagnosisPoints({ medal: score.medal, diagnosis: row?.diagnosis }, hasSeenAnswer);
  return { ...result, score: { ...score, points: getMedalPoints(score.points) + diagnosis, diagnosis } };
}

/** Grades the work of a lab's seats at the wall-clock time `now`. The grades are in the order of `work`. */
export async function gradeLabWork(
  services: Services,
  lab: Lab,
  work: readonly LabWork[],
  now: number,
): Promise<readonly LabGrade[]> {
  const listTimes = ({ policy, gradedAt }: LabWork): readonly number[] => {
    const cutoff = getCutoff(policy) ?? Number.POSITIVE_INFINITY;
    return lab.grading?.version === 2
      ? [cutoff, ...gradedAt].filter((time) => time <= Math.min(cutoff, now))
      : [];
  };
  const runs = await gradeUnfinishedRuns(services, lab, work, listTimes, now);
  const pointsOf = ({ counted }: LabGrade) => counted?.score?.points ?? -1;
  return work.map((one) => {
    const best = [...new Set([getCutoff(one.policy), ...listTimes(one)])]
      .map((time) => gradeUntil(lab, one, time, runs))
      .reduce((kept, other) => (pointsOf(other) > pointsOf(kept) ? other : kept));
    const reportDueAt = findReportDeadline(lab, one, runs, now);
    return { ...best, attempts: withUngradedReasons(best.attempts, one.policy), reportDueAt };
  });
}

function findReportDeadline(lab: Lab, work: LabWork, runs: UnfinishedRuns, now: number): number | undefined {
  const cutoff = getCutoff(work.policy);
  if (cutoff === undefined || now < cutoff || now > cutoff + REPORT_GRACE_MS) return undefined;
  const attempts = withUngradedReasons(gradeUntil(lab, work, cutoff, runs).attempts, work.policy);
  const run = attempts.find(({ attempt, ending }) => attempt === work.attempt && ending === 'unfinished');
  const isOpen = run !== undefined && run.laterPoints === undefined && run.ungraded === undefined;
  return isOpen && hadReportGrace(run.simVersion) && lacksOnlyReport(run)
    ? cutoff + REPORT_GRACE_MS
    : undefined;
}

/** Whether a trainee had taken part in an attempt by a wall-clock time. Outside a team, they always have. */
export function hasAttended(
  attendance: Attendance | undefined,
  attempt: number,
  by = Number.POSITIVE_INFINITY,
): boolean {
  const since = attendance === undefined ? 0 : attendance[attempt];
  return since !== undefined && since <= by;
}

/** Grades the work that had arrived by a time, or all of it. */
function gradeUntil(lab: Lab, work: LabWork, time: number | undefined, runs: UnfinishedRuns): LabGrade {
  const { seat, policy, attendance } = work;
  const cutOff = runs(seat, time);
  const later = work.attempts.find(({ attempt }) => attempt === cutOff?.attempt);
  const run =
    cutOff && hadReportGrace(cutOff.simVersion) ? withTimelyReport(cutOff, later, time ?? 0) : cutOff;
  const ended = work.attempts
    .filter(({ attempt }) => hasAttended(attendance, attempt))
    .map((one) => scoreAttempt(lab, one));
  const attempts =
    run === undefined || !hasAttended(attendance, run.attempt, time)
      ? ended
      : withUnfinishedRun(ended, scoreAttempt(lab, run));
  return {
    attempts,
    counted: selectCountedAttempt(attempts, policy.rule ?? 'best', { ...policy, dueAt: time }),
  };
}

function withUngradedReasons(attempts: readonly AttemptResult[], policy: GradingPolicy) {
  const reasons = findUngradedAttempts(attempts, policy);
  return attempts.map((one) => {
    const ungraded = reasons.get(one.attempt);
    return ungraded === undefined ? one : { ...one, ungraded };
  });
}

/** The unfinished run takes the place of whatever became of it later. */
function withUnfinishedRun(attempts: readonly AttemptResult[], run: AttemptResult) {
  const later = attempts.find(({ attempt }) => attempt === run.attempt);
  const isContinued = run.ending !== undefined && later !== undefined && isGradableAttempt(later);
  const laterPoints = isContinued ? later.score?.points : undefined;
  const others = attempts.filter((one) => one !== later);
  return [...others, { ...run, ...(laterPoints !== undefined && { laterPoints }) }].sort(
    (a, b) => a.attempt - b.attempt,
  );
}

async function gradeUnfinishedRuns(
  services: Services,
  lab: Lab,
  work: readonly LabWork[],
  listTimes: (work: LabWork) => readonly number[],
  now: number,
): Promise<UnfinishedRuns> {
  const byTime = new Map<number, Map<string, LabWork>>();
  for (const one of work)
    for (const time of listTimes(one))
      if (!hasEndedBy(one, one.attempt, time))
        byTime.set(time, (byTime.get(time) ?? new Map()).set(one.seat, one));
  const runs = new Map<string, AttemptResult>();
  for (const [time, seats] of byTime)
    for (const stored of await findCheckpoints(services.store.db, [...seats.keys()], time)) {
      const until = time === now ? now - SETTLED_MS : time;
      const checkpoint = await advanceCheckpoint(services, lab, stored, seats.get(stored.seat)?.state, until);
      const { seat, state } = checkpoint;
      if (!isStarted(state) || hasEndedBy(seats.get(seat), state.attempt, time)) continue;
      const result = checkpoint.result ?? (await gradeCheckpoint(services, checkpoint));
      if (result !== null) runs.set(`${seat} ${time}`, { ...result, endedAt: Math.min(state.heard, time) });
    }
  return (seat, time) => runs.get(`${seat} ${time}`);
}

/** Makes a desk's latest state the checkpoint if it is newer and has not changed after the wall-clock time `until`. */
async function advanceCheckpoint(
  { store }: Services,
  lab: Lab,
  stored: Checkpoint,
  latest: ReportedDeskState | undefined,
  until: number,
): Promise<Checkpoint> {
  const state = latest && asOfLastChange(latest);
  if (!state || state.heard <= stored.heard || state.heard > until) return stored;
  const { seat } = stored;
  await saveCheckpoints(store.db, [{ seat, classId: lab.id, state }]);
  return { seat, heard: state.heard, state, result: null };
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
