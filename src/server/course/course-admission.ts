import type { FastifyRequest } from 'fastify';
import { findSimilarNames, type JoinRequest, toNameKey } from '#classroom';
import type { Course } from '../class-kinds.ts';
import { GuessRateLimiter } from '../guess-rate-limiter.ts';
import { HttpError } from '../requests.ts';
import { constantTimeEquals } from '../secrets.ts';
import type { CourseRoster } from './course-roster.ts';

/**
 * Creates the function that admits a trainee to a course and returns their token. The first person to enter a
 * name from the roster gets it, and anyone after that needs its personal code. The admission lock applies only
 * to new names.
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

  const admitWithoutCode = async (course: Course, name: string): Promise<string> => {
    const knownId = await roster.findTraineeId(course.id, name);
    const token = course.isLocked || knownId !== null ? null : await roster.enroll(course.id, name);
    if (token !== null) return token;
    // Another request may have enrolled the same name in the meantime.
    const traineeId = knownId ?? (await roster.findTraineeId(course.id, name));
    if (traineeId === null) throw new HttpError(403, 'notOnRoster');
    if (!(await roster.claim(traineeId))) throw new HttpError(401, 'needsCode');
    return roster.tokenOf(traineeId);
  };

  return async (request: FastifyRequest, course: Course, join: JoinRequest): Promise<string> => {
    const { name, password: code = '', suggestName } = join;
    if (suggestName) await offerSimilarName(course, name);
    if (code === '') return admitWithoutCode(course, name);
    const entered = code.replace(/[\s-]/g, '').toLowerCase();
    const traineeId = await codes.check(request, 'wrongCode', async () => {
      const id = await roster.findTraineeId(course.id, name);
      return id !== null && constantTimeEquals(entered, roster.personalCodeOf(id)) && id;
    });
    await roster.claim(traineeId);
    return roster.tokenOf(traineeId);
  };
}
