import { type CourseActivity, isAssigned } from '#classroom';

/** The number of activities that Teach lists until the instructor asks for all of them. */
const AGENDA_LENGTH = 4;

/** Finds the activity that the class has reached, the one to start next, and the few that are worth listing. */
export function getAgenda<Activity extends CourseActivity>(activities: readonly Activity[]) {
  const required = activities.filter(({ settings }) => !settings.optional);
  const byOpening = required
    .filter(isAssigned)
    .toSorted((a, b) => (a.grading.openedAt ?? 0) - (b.grading.openedAt ?? 0));
  const reached = activities.find(({ state }) => state === 'current') ?? byOpening.at(-1);
  const position = reached === undefined ? -1 : activities.indexOf(reached);
  // An activity that was run out of order is not repeated, and does not end the course.
  const isDue = (one: Activity) => !one.settings.optional && (one.state !== 'closed' || !isAssigned(one));
  const next = activities.slice(position + 1).find(isDue) ?? required.find((one) => !isAssigned(one));
  const from = Math.max(0, Math.min(position, activities.length - AGENDA_LENGTH));
  const listed = activities.filter(
    (one, index) => one === next || (from <= index && index < from + AGENDA_LENGTH),
  );
  return { reached, next, listed };
}
