import type { ClassRecord } from '#classroom';
import type { Route } from '../../platform/routes/route.ts';

/** Returns the route to the dashboard of a course, class or exam session. */
export const getDashboardRoute = ({ id, settings: { course, exam } }: ClassRecord): Route => ({
  screen: 'trainer',
  classId: id,
  view: (course && 'course') ?? (exam && 'exam') ?? 'desks',
});
