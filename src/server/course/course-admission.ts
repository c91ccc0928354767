import type { FastifyRequest } from 'fastify';
import type { ClassRecord } from '#classroom';
import { GuessRateLimiter } from '../guess-rate-limiter.ts';
import { HttpError } from '../requests.ts';
import { constantTimeEquals } from '../secrets.ts';
import type { CourseService } from './course-service.ts';

/**
 * Creates the function that admits a trainee to a course and returns their token. A name that is already in
 * use requires that trainee's personal code, and is admitted even if admission is locked.
 */
export function createCourseAdmission(courses: CourseService) {
  const codes = new GuessRateLimiter();
  return async (request: FastifyRequest, course: ClassRecord, name: string, code = ''): Promise<string> => {
    // A code signals a returning trainee, so a mistyped name must not create a second one.
    const token = course.isLocked || code !== '' ? null : await courses.enroll(course.id, name);
    if (token !== null) return token;
    const traineeId = await courses.findTraineeId(course.id, name);
    if (code === '')
      throw traineeId === null ? new HttpError(403, 'admissionLocked') : new HttpError(401, 'needsCode');
    const entered = code.replace(/[\s-]/g, '').toLowerCase();
    return codes.check(
      request,
      'wrongCode',
      async () =>
        traineeId !== null &&
        constantTimeEquals(entered, courses.personalCodeOf(traineeId)) &&
        courses.tokenOf(traineeId),
    );
  };
}
