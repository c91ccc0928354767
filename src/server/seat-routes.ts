import { randomInt } from 'node:crypto';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { publicRoutes, seatRoutes } from '#api';
import { isPlaceholderName } from '#classroom';
import { addRoute } from './add-route.ts';
import { hasParentCourse, isExamSession, isLabSeat } from './class-kinds.ts';
import { createCourseAdmission } from './course/course-admission.ts';
import { createEnrollment } from './exam/hosted-exam-service.ts';
import { GuessRateLimiter } from './guess-rate-limiter.ts';
import { getSeatOutlook, openLabSeat } from './lab-seat.ts';
import { getBearerToken, HttpError } from './requests.ts';
import { constantTimeEquals, hashToken, newId, SEED_UPPER_BOUND } from './secrets.ts';
import type { ServerServices } from './services.ts';
import { isTeamLab } from './team/team-seats.ts';

/**
 * Adds the route for joining by PIN. A taken name only requests that seat, which the instructor can grant.
 */
function addJoinRoute(app: FastifyInstance, { store, exams, courses }: ServerServices): void {
  const pins = new GuessRateLimiter();
  const examPasswords = new GuessRateLimiter();
  const joinCourse = createCourseAdmission(courses.roster);

  const checkExamPassword = async (request: FastifyRequest, classId: string, password = '') => {
    const expected = (await exams.settings(classId)).password;
    if (expected === '') return;
    // The form asks for the password only after this response, so it is not a failed attempt.
    if (password === '') throw new HttpError(401, 'needsPassword');
    await examPasswords.check(request, 'wrongPassword', async () =>
      constantTimeEquals(password.trim(), expected),
    );
  };

  addRoute(app, publicRoutes.join, async ({ request, readBody }) => {
    const join = readBody();
    const { pin, name, password } = join;
    const current = await store.seatBy('token', hashToken(getBearerToken(request)));
    const isReturning = current?.name.toLowerCase() === name.toLowerCase() && current.class.pin === pin;
    if (isReturning) return { token: getBearerToken(request), isTaken: false };
    const found = await pins.check(request, 'wrongPin', async () => {
      const match = await store.classBy('pin', pin);
      if (match === null) return null;
      // Trainees enter an activity only through its course, and an LMS course only through the LMS.
      return (match.kind === 'course' ? match.isLms : match.parent || isTeamLab(match)) ? null : match;
    });
    if (found.kind === 'course') return { token: await joinCourse(request, found, join), isTaken: false };
    const { id: classId, seeds, isLocked } = found;
    if (isExamSession(found)) await checkExamPassword(request, classId, password);
    const token = newId();
    const seat = {
      id: newId(),
      classId,
      name,
      seed: seeds === 'same' ? Number(pin) : randomInt(SEED_UPPER_BOUND),
    };
    const enrollment = isExamSession(found)
      ? createEnrollment(seeds === 'same' ? seat.seed : undefined)
      : undefined;
    if (!isLocked && (await store.addSeat(seat, hashToken(token), Date.now(), { enrollment })))
      return { token, isTaken: false };
    if (await store.requestSeat(classId, name, hashToken(token))) return { token, isTaken: true };
    throw new HttpError(403, 'admissionLocked');
  });
}

/** The routes that a trainee's browser uses to join a class and open its seat. */
export function addTraineeSeatRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store } = services;
  addJoinRoute(app, services);

  addRoute(app, seatRoutes.cancelRequest, async ({ request }) => {
    await store.clearSeatRequest('asks', hashToken(getBearerToken(request)));
    return {};
  });

  addRoute(app, seatRoutes.rename, async ({ request, readBody }) => {
    const { name } = readBody();
    const seat = await store.seatBy('token', hashToken(getBearerToken(request)));
    if (seat === null) throw new HttpError(404, 'noSeat');
    // In a course that is joined by PIN, only the instructor can change a name.
    const isInCourse = seat.class.kind === 'course' || hasParentCourse(seat.class);
    if (isInCourse || !isPlaceholderName(seat.name) || !(await store.renameSeat(seat, name)))
      throw new HttpError(409, 'nameTaken');
    await services.courses.roster.adoptLmsName(seat.id, name);
    return {};
  });

  addRoute(app, seatRoutes.getGrading, async ({ request }) => {
    const seat = await store.seatBy('token', hashToken(getBearerToken(request)));
    if (!isLabSeat(seat)) throw new HttpError(404, 'noSeat');
    return getSeatOutlook(services, seat);
  });

  addRoute(app, seatRoutes.open, async ({ request }) => {
    const hash = hashToken(getBearerToken(request));
    const seat = await store.seatBy('token', hash);
    if (seat === null) {
      if ((await store.seatBy('asks', hash)) === null) throw new HttpError(404, 'noSeat');
      return { waits: true };
    }
    // Course and exam seats are loaded through separate routes.
    if (seat.class.kind === 'course') return { isCourse: true };
    if (seat.class.kind !== 'lab') return { isExam: true, coursePin: seat.class.parent?.coursePin };
    return openLabSeat(services, { ...seat, class: seat.class });
  });
}
