import type { ReportedDeskState } from '#classroom';
import { isLabSeat, type Lab, type SeatIn } from '../classes/class-kinds.ts';
import { readKeptGrade } from '../history/history-store.ts';
import { gradeLabWork } from '../lab/lab-grades.ts';
import type { LtiContext } from './lti-context.ts';
import type { LtiSeat } from './lti-store.ts';
import { computeLabScore, parseStoredScore, serializeScore } from './result.ts';

type Score = Pick<LtiSeat, 'result' | 'submittedAt'>;

/** An exam has 1,000 points, and a grade has 100. */
const EXAM_POINTS_PER_PERCENT = 10;

const getRule = ({ class: one }: SeatIn) => (one.kind === 'lab' ? one.grading?.rule : undefined) ?? 'latest';

/** Whether a seat's lab attempts or its exam are unchanged since its score was computed. */
export const isScoreCurrent = ({ seen, state, submittedAt }: LtiSeat): boolean =>
  seen === state && submittedAt > 0;

/** Computes and stores a seat's score. Returns null if the score is already out of date. */
export async function updateScore(
  context: LtiContext,
  seat: SeatIn,
  stored: LtiSeat,
): Promise<LtiSeat | null> {
  const score = await (isLabSeat(seat) ? scoreLab(context, seat, stored) : scoreExam(context, seat, stored));
  if (score === null) return stored;
  const { submittedAt } = score;
  const kept = await readKeptGrade(context.services.store, seat, getRule(seat));
  const result = withKeptGrade(score.result, kept);
  if (!(await context.lti.saveResult(stored, result, submittedAt))) return null;
  return { ...stored, result, submittedAt, ...(result !== stored.result && { rejections: 0, retryAt: 0 }) };
}

/** A grade that was kept when the learner's earlier work was removed is a minimum until it is voided. */
const withKeptGrade = (result: string, kept: number | null): string =>
  result === '' || kept === null || parseStoredScore(result).points > kept
    ? result
    : serializeScore({ points: kept, progress: 'Completed' });

async function scoreLab({ services }: LtiContext, seat: SeatIn<Lab>, stored: LtiSeat): Promise<Score> {
  const newest = JSON.parse(stored.state) as ReportedDeskState;
  const attempts = await services.attempts.verifyThrough(seat, newest);
  const policy = { ...seat.class.grading, rule: getRule(seat) };
  // An LMS reports no deadline, so the trainee can leave the run for good at any time.
  const work = { seat: seat.id, attempt: newest.attempt, attempts, policy, gradedAt: [newest.heard] };
  const [graded] = await gradeLabWork(services, seat.class, [work], newest.heard);
  const score = graded && computeLabScore(stored.result, graded);
  if (!score) return { result: stored.result, submittedAt: stored.submittedAt || newest.heard };
  return { result: score.result, submittedAt: score.endedAt ?? newest.heard };
}

/** Returns null while the candidate is working, because an exam can expire without any stored change. */
async function scoreExam({ services }: LtiContext, seat: SeatIn, stored: LtiSeat): Promise<Score | null> {
  const { result, unverified, lateWork, isCutOff } = await services.grader.gradingOf(seat);
  if (result === null) return unverified.length > 0 ? stored : null;
  const points = result.evidence.result.points / EXAM_POINTS_PER_PERCENT;
  // Answers that were given offline can still arrive or be accepted. Until then, the exam is like an unfinished lab.
  const isFinal = (!isCutOff && lateWork === undefined) || stored.result.endsWith('Completed');
  const isWithheld = !isFinal && points === 0 && stored.result === '';
  return {
    result: isWithheld ? '' : serializeScore({ points, progress: isFinal ? 'Completed' : 'InProgress' }),
    // An exam has one submission, even if late answers are accepted afterward.
    submittedAt: stored.submittedAt || result.evidence.finishedAt,
  };
}
