import { getQuizReviewTime } from '#classroom';
import type { OpenExtension } from '#exam';
import { type ExamSession, isPretest } from '../class-kinds.ts';
import { AdjustmentStore } from '../course/adjustment-store.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { HostedExamService } from './hosted-exam-service.ts';
import { getSittingLimit, listSittings } from './sittings.ts';

/**
 * Whether the review is still withheld. Unless the instructor releases it, it opens when the session has
 * closed and nobody can take the exam any longer. The review of a pretest never opens.
 */
export async function isReviewHeld(
  store: ClassStore,
  exams: HostedExamService,
  session: ExamSession,
): Promise<boolean> {
  // Each form of a pretest is the posttest of the other half of the class.
  if (isPretest(session)) return true;
  const { holdReview, isReviewReleased, until } = await exams.settings(session.id);
  const isWithheld =
    session.kind === 'quiz' ? getQuizReviewTime(session.grading) === 'afterClose' : holdReview;
  if (!isWithheld || isReviewReleased) return false;
  return (
    exams.now() < until ||
    (await listOpenExtensions(store, session, exams.now())).length > 0 ||
    exams.isAnyoneWorking(session.id)
  );
}

/** Lists the trainees whose extension has not expired and who have an attempt that they have not started. */
export async function listOpenExtensions(
  store: ClassStore,
  { id, parent }: ExamSession,
  now: number,
): Promise<readonly OpenExtension[]> {
  if (parent === undefined) return [];
  const historyOf = await new AdjustmentStore(store.db).read('class', parent.courseId);
  const open: OpenExtension[] = [];
  for (const { id: trainee, name } of await store.seatsOf(parent.courseId)) {
    const adjustment = historyOf(trainee, id).at(-1);
    const until = adjustment?.extendedUntil ?? now;
    if (until <= now) continue;
    const begun = (await listSittings(store.db, id, trainee)).filter(({ begunAt }) => begunAt !== null);
    if (begun.length < getSittingLimit(adjustment)) open.push({ name, until });
  }
  return open;
}
