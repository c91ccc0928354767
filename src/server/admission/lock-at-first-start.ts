import { getWeight } from '#classroom';
import type { ExamSession } from '../classes/class-kinds.ts';
import { describeActivity } from '../course/course-record.ts';
import { findCourseOf } from '../history/history-store.ts';
import type { ClassStore } from '../store/class-store.ts';

/**
 * Locks admission if a candidate is the first to start a paper, so that nobody previews it under a spare name. It
 * happens once, which lets the instructor unlock admission again. An ungraded quiz locks nothing, and neither does
 * an LMS's exam, because the LMS knows its learners.
 */
export async function lockAtFirstStart(store: ClassStore, session: ExamSession): Promise<void> {
  const startedOrLaunched = await store.db
    .selectFrom('exam_seats')
    .leftJoin('lti_seats', 'lti_seats.seat', 'exam_seats.seat')
    .select('exam_seats.seat')
    .where('class', '=', session.id)
    .where((eb) => eb('begun', 'is not', null).or('lti_seats.seat', 'is not', null))
    .limit(1)
    .executeTakeFirst();
  if (startedOrLaunched !== undefined) return;
  const course = await findCourseOf(store, session);
  if (session.kind === 'exam' || getWeight(describeActivity(session, course).grading) > 0)
    await store.setLocked((course ?? session).id, true);
}
