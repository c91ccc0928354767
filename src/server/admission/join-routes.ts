import type { FastifyInstance, FastifyRequest } from 'fastify';
import { publicRoutes, seatRoutes } from '#api';
import { formatSeatToken, type JoinRequest, toNameKey } from '#classroom';
import { type Activity, type AnyClass, type Course, isExamSession } from '../classes/class-kinds.ts';
import { addRoute } from '../http/add-route.ts';
import { GuessRateLimiter } from '../http/guess-rate-limiter.ts';
import { getBearerToken, HttpError } from '../http/requests.ts';
import { constantTimeEquals, hashToken, newId } from '../secrets.ts';
import type { ServerServices } from '../services.ts';
import { isTeamLab } from '../team/team-seats.ts';
import { addStandaloneSeat } from './add-seat.ts';
import { createCourseAdmission } from './course-admission.ts';
import { addRequest, deleteRequests, pollRequest, toRequestNumber } from './seat-requests.ts';
import { getSession, requireSeat, signOut } from './seat-sessions.ts';

/** Trainees enter an activity only through its course, and an LMS course only through the LMS. */
const isJoinedByPin = (one: AnyClass): boolean =>
  one.kind === 'course' ? !one.isLms : one.parent === undefined && !isTeamLab(one);

function addJoinRoute(app: FastifyInstance, { store, exams, courses }: ServerServices): void {
  const pins = new GuessRateLimiter();
  const examPasswords = new GuessRateLimiter();
  const admitToCourse = createCourseAdmission(courses.roster);
  const askInstructor = async ({ id }: AnyClass, name: string) => ({
    token: await addRequest(store.db, id, name),
    isTaken: true,
  });

  const checkExamPassword = async (request: FastifyRequest, classId: string, password = '') => {
    const expected = (await exams.settings(classId)).password;
    if (expected === '') return;
    // The form asks for the password only after this response, so it is not a failed attempt.
    if (password === '') throw new HttpError(401, 'needsPassword');
    await examPasswords.check(request, 'wrongPassword', async () =>
      constantTimeEquals(password.trim(), expected),
    );
  };

  const joinCourse = async (request: FastifyRequest, course: Course, join: JoinRequest) =>
    join.asksInstructor
      ? askInstructor(course, join.name)
      : { token: await admitToCourse(request, course, join), isTaken: false };

  /** There are no personal codes here, so a name that is in use always asks the instructor. */
  const joinStandalone = async (request: FastifyRequest, activity: Activity, join: JoinRequest) => {
    const { name, password, asksInstructor } = join;
    if (isExamSession(activity)) await checkExamPassword(request, activity.id, password);
    const token = newId();
    if (!activity.isLocked && (await addStandaloneSeat(store, activity, name, hashToken(token))) !== null)
      return { token, isTaken: false };
    if (asksInstructor || (await courses.roster.find(activity.id, name)) !== null)
      return askInstructor(activity, name);
    throw new HttpError(403, 'admissionLocked');
  };

  const isReturning = (request: FastifyRequest, { pin, name }: JoinRequest) =>
    requireSeat(store, request).then(
      (seat) => seat.class.pin === pin && toNameKey(seat.name) === toNameKey(name),
      (error: unknown) => (error instanceof HttpError ? false : Promise.reject(error)),
    );

  addRoute(app, publicRoutes.join, async ({ request, readBody }) => {
    const join = readBody();
    if (await isReturning(request, join)) return { token: getBearerToken(request), isTaken: false };
    const found = await pins.check(request, 'wrongPin', async () => {
      const match = await store.classBy('pin', join.pin);
      return match !== null && isJoinedByPin(match) && match;
    });
    return found.kind === 'course' ? joinCourse(request, found, join) : joinStandalone(request, found, join);
  });
}

/** Adds the routes with which a trainee's browser joins, waits for admission and signs out. */
export function addJoinRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store, courses } = services;
  addJoinRoute(app, services);

  addRoute(app, seatRoutes.getRequest, async ({ request }) => {
    const secret = getBearerToken(request);
    const found = await pollRequest(store.db, hashToken(secret));
    if (found === undefined) throw new HttpError(404, 'noSeat');
    const number = toRequestNumber(found.token);
    if (found.admitted === null) return { number, token: null };
    // The request's token has become a session in a course, and the seat's key elsewhere.
    const isCourse = (await store.classBy('id', found.class))?.kind === 'course';
    return {
      number,
      token: isCourse ? formatSeatToken(courses.roster.keyOf(found.admitted), secret) : secret,
    };
  });

  addRoute(app, seatRoutes.cancelRequest, async ({ request }) => {
    await deleteRequests(store.db, [{ token: hashToken(getBearerToken(request)) }]);
    return {};
  });

  addRoute(app, seatRoutes.signOut, async ({ request }) => {
    const seat = await requireSeat(store, request);
    if (seat.class.kind !== 'course') throw new HttpError(404, 'noSeat');
    await signOut(store, seat.id, getSession(request));
    return {};
  });
}
