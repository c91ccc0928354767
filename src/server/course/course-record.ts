import type { CourseActivity } from '#classroom';
import type { Activity, AnyClass, Course } from '../classes/class-kinds.ts';
import type { ClassStore } from '../store/class-store.ts';

/** Returns a course's activities. Any other class is its own only activity. */
export async function loadActivities(store: ClassStore, one: AnyClass): Promise<readonly Activity[]> {
  if (one.kind !== 'course') return [one];
  const activities = await Promise.all(one.activities.map((id) => store.activityById(id)));
  return activities.filter((activity) => activity !== null);
}

/** Whether an activity has not been opened yet or has been closed. An LMS's activities are always open. */
export const isClosed = ({ parent, grading }: Activity): boolean =>
  parent !== undefined && (grading?.openedAt === undefined || grading.closedAt !== undefined);

export function describeActivity(activity: Activity, course: Course | null): CourseActivity {
  const { id, kind, pin, titles, grading = {}, schedule } = activity;
  const openState = id === course?.current?.id ? 'current' : 'open';
  const options = kind === 'lab' && activity.options;
  return {
    id,
    kind,
    pin,
    levelId: kind === 'lab' ? activity.levelId : activity.examId,
    titles,
    ...(kind === 'lab' && grading.version === 2 && activity.isCase && { isCase: true }),
    ...(kind === 'lab' && activity.isTeamLab && { isTeamLab: true }),
    ...(kind === 'lab' && activity.isChallenge && { isChallenge: true }),
    ...(kind === 'lab' && activity.year && { year: { design: activity.year.design } }),
    ...(kind === 'quiz' && activity.assessment && { assessment: activity.assessment }),
    state: isClosed(activity) ? 'closed' : openState,
    grading: { ...grading, rule: grading.rule ?? course?.rule ?? 'best' },
    settings: {
      ...schedule,
      ...options,
      ...(kind === 'lab' && { teams: activity.teamSize }),
      weight: grading.weight,
      attempts: grading.attemptLimit,
      dueAt: grading.dueAt,
      review: grading.review,
    },
  };
}
