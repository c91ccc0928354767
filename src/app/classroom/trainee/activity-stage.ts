import { type CourseActivity, isAssigned } from '#classroom';

export type ActivityStage = 'notStarted' | 'open' | 'current' | 'finished';

/** The API's `closed` state covers the time before and after an activity, and ignores its due date. */
export function getActivityStage(activity: CourseActivity, now: number): ActivityStage {
  if (!isAssigned(activity)) return 'notStarted';
  const { state, grading } = activity;
  return state === 'closed' || (grading.dueAt !== undefined && grading.dueAt <= now) ? 'finished' : state;
}
