import type { FastifyInstance } from 'fastify';
import { ltiRoutes } from '#api';
import type { GradingRule } from '#classroom';
import { formatSeatToken } from '#classroom';
import type { Activity } from '../classes/class-kinds.ts';
import { addRoute } from '../http/add-route.ts';
import { getBearerToken, HttpError } from '../http/requests.ts';
import { newId } from '../secrets.ts';
import { assignLtiSeat, deriveLtiSeatId, sanitizeName } from './assign-seat.ts';
import { RETRY_MESSAGE } from './grade-passback.ts';
import { findGradePassbackProblem } from './grade-setup.ts';
import { deriveLmsCourseId, getLinkRule, getOrCreateLinkClass } from './link-class.ts';
import type { LtiContext } from './lti-context.ts';
import { Tickets } from './tickets.ts';
import type { LinkLaunch } from './verify-launch.ts';

/** The time in which the browser must load the game and redeem a sign-in ticket. */
const SIGN_IN_LIFETIME_MS = 5 * 60_000;

/**
 * Adds a link's class and its learners to the gradebook of the LMS course. Returns the course's ID, or null if
 * the platform names no course.
 */
async function updateGradebook(
  { services: { courses }, lti }: LtiContext,
  launch: LinkLaunch,
  activity: Activity,
  rule: GradingRule,
): Promise<string | null> {
  const id = deriveLmsCourseId(launch);
  if (id === null) return null;
  const title = sanitizeName(launch.context?.title ?? '') || activity.title;
  const course = await courses.getOrCreateLmsCourse(id, title);
  // This course must not gain access to a class that another course owns.
  if ((activity.owner ?? id) !== id) return id;
  await courses.attachActivity(course, activity, rule);
  for (const { learner, ...seat } of await lti.listUnlinkedSeats(activity.id))
    await courses.roster.linkLmsSeat(course, learner, seat);
  return id;
}

/**
 * Adds the route that signs in an instructor after a launch. Returns a function that admits the launch of a
 * link and returns where to redirect it: a learner's seat or the instructor's page.
 */
export function addLinkLaunchRoutes(
  app: FastifyInstance,
  context: LtiContext,
): (launch: LinkLaunch) => Promise<string> {
  const { lti, warn, secret, services } = context;
  // The browser's history can retain the URL, so it carries a single-use ticket instead of the session token.
  const tickets = new Tickets<{ courseId: string; nonce: string }>(secret, 'sign-in', SIGN_IN_LIFETIME_MS);

  addRoute(app, ltiRoutes.signIn, async ({ request }) => {
    const { courseId, nonce } = await tickets.read(getBearerToken(request));
    if (!(await lti.useNonce(nonce, Date.now() + SIGN_IN_LIFETIME_MS)))
      throw new HttpError(401, 'launchExpired');
    return { courseId, token: await services.accounts.startSession(courseId) };
  });

  return async (launch) => {
    const rule = getLinkRule(launch);
    const activity = await getOrCreateLinkClass(context, launch);
    await lti.setGradingRule(activity, rule);
    if (launch.lineItem !== '') await lti.setGradeColumn(activity.id, launch.lineItem);
    const problem = await findGradePassbackProblem(launch);
    if (problem !== null) warn(problem.logMessage);
    if (launch.role === 'learner') {
      const key = await assignLtiSeat(context, activity, launch);
      await updateGradebook(context, launch, activity, rule);
      const session = await services.courses.roster.openLmsSession(deriveLtiSeatId(activity, launch));
      return `#/class/${activity.pin}?seat=${formatSeatToken(key, session)}`;
    }
    await lti.instructorLaunched(activity.id, deriveLtiSeatId(activity, launch));
    await services.store.database.publish(RETRY_MESSAGE);
    const courseId = await updateGradebook(context, launch, activity, rule);
    const { code = 'ready', detail = '' } = problem ?? {};
    const { level = '' } = launch.custom;
    const query = new URLSearchParams({ instructor: activity.id, level, grades: code, detail });
    if (courseId !== null && launch.role === 'instructor')
      query.set('signIn', await tickets.issue({ courseId, nonce: newId() }));
    // Without a course, there is no gradebook that would list these grades.
    const undelivered = courseId === null ? (await lti.listUndelivered(activity.id)).length : 0;
    if (undelivered > 0) query.set('undelivered', String(undelivered));
    return `#/class?${query}`;
  };
}
