import type { FastifyRequest } from 'fastify';
import { findSimilarNames, formatSeatToken, type JoinRequest, toNameKey } from '#classroom';
import type { Course } from '../classes/class-kinds.ts';
import type { CourseRoster } from '../course/course-roster.ts';
import { GuessRateLimiter } from '../http/guess-rate-limiter.ts';
import { HttpError } from '../http/requests.ts';
import { constantTimeEquals, hashToken, newId } from '../secrets.ts';

/**
 * Creates the function that admits a trainee to a course and returns their token. A name that is already in the
 * course, or on its roster, needs its personal code. The admission lock applies only to new names.
 */
export function createCourseAdmission(roster: CourseRoster) {
  const codes = new GuessRateLimiter();

  /**
   * Offers the course's spelling of a name. The join form cannot list the roster this way, because the whole
   * name must match, and only one entry is revealed.
   */
  const offerSimilarName = async (course: Course, name: string): Promise<void> => {
    const trainees = await roster.list(course.id);
    if (trainees.some((trainee) => toNameKey(trainee.name) === toNameKey(name))) return;
    const similar = findSimilarNames(trainees, name);
    const offered = similar.find(({ hasJoined }) => !hasJoined) ?? similar[0];
    if (offered !== undefined) throw new HttpError(409, 'similarName', offered.name);
  };

  const admitNewName = async (course: Course, name: string): Promise<string> => {
    if ((await roster.find(course.id, name)) !== null) throw new HttpError(401, 'needsCode');
    if (course.isLocked) throw new HttpError(403, 'notOnRoster');
    const traineeId = await roster.enroll(course.id, name);
    // Another request has enrolled the same name in the meantime.
    if (traineeId === null) throw new HttpError(401, 'needsCode');
    return traineeId;
  };

  const checkCode = (request: FastifyRequest, course: Course, name: string, code: string) =>
    codes.check(request, 'wrongCode', async () => {
      const trainee = await roster.find(course.id, name);
      const entered = code.replace(/[\s-]/g, '').toLowerCase();
      return trainee !== null && constantTimeEquals(entered, trainee.code) && trainee.id;
    });

  return async (request: FastifyRequest, course: Course, join: JoinRequest): Promise<string> => {
    const { name, password: code = '', suggestName } = join;
    if (suggestName) await offerSimilarName(course, name);
    const traineeId = await (code === ''
      ? admitNewName(course, name)
      : checkCode(request, course, name, code));
    const session = newId();
    await roster.signIn(traineeId, hashToken(session));
    return formatSeatToken(roster.keyOf(traineeId), session);
  };
}
