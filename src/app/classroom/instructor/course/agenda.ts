import { type CourseActivity, isAssigned } from '#classroom';

/** The number of activities that Teach lists until the instructor asks for all of them. */
const AGENDA_LENGTH = 4;

/** Finds the activity that the class has reached, the one to start next, and the few that are worth listing. */
export function getAgenda<Activity extends CourseActivity>(activities: readonly Activity[]) {
  const required = activities.filter(({ settings }) => !settings.optional);
  const reached = activities.find(({ state }) => state === 'current') ?? required.findLast(isAssigned);
  const position = reached === undefined ? -1 : activities.indexOf(reached);
  const next = activities.slice(position + 1).find(({ settings }) => !settings.optional);
  const from = Math.max(0, Math.min(position, activities.length - AGENDA_LENGTH));
  return { reached, next, listed: activities.slice(from, from + AGENDA_LENGTH) };
}
