import { type Assessment, type FormName, getFormOfSeed, getOtherForm, toFormSeed } from '#exam';
import type { Course, SeatIn } from '../classes/class-kinds.ts';
import { createEnrollment } from '../exam/hosted-exam-service.ts';
import type { ClassStore, Enrollment } from '../store/class-store.ts';
import { loadActivities } from './course-record.ts';

/**
 * Enrolls a trainee in a pretest or posttest. The forms alternate in the order in which trainees joined the
 * course, which splits the class in half even if everyone enters simultaneously.
 *
 * @param position the trainee's index in that order
 */
export async function enrollInAssessment(
  store: ClassStore,
  trainee: SeatIn<Course>,
  assessment: Assessment,
  position: number,
): Promise<Enrollment> {
  const pretestForm = (await findPretestForm(store, trainee)) ?? (position % 2 === 0 ? 'A' : 'B');
  const form = assessment === 'pretest' ? pretestForm : getOtherForm(pretestForm);
  const { seed, salt } = createEnrollment();
  return { seed: toFormSeed(seed, form), salt };
}

/** Returns the pretest form that follows from a trainee's earlier seat in either test. Positions can change. */
async function findPretestForm(store: ClassStore, trainee: SeatIn<Course>): Promise<FormName | null> {
  const seats = await store.db
    .selectFrom('activity_seats as link')
    .innerJoin('exam_seats', 'exam_seats.seat', 'link.seat')
    .select(['link.class', 'exam_seats.seed'])
    .where('link.trainee', '=', trainee.id)
    .execute();
  for (const activity of seats.length === 0 ? [] : await loadActivities(store, trainee.class)) {
    const seat = seats.find((one) => one.class === activity.id);
    if (seat === undefined || activity.kind !== 'quiz' || activity.assessment === undefined) continue;
    const form = getFormOfSeed(seat.seed);
    return activity.assessment === 'pretest' ? form : getOtherForm(form);
  }
  return null;
}
