import { z } from 'zod/mini';
import {
  type Ballot,
  type CourseSettings,
  courseProgressSchema,
  enterActivitySchema,
  voteSchema,
} from '#classroom';
import { readonlyObject, trusted } from '#schema';
import { route } from '../route.ts';

export type CourseStatus = Pick<CourseSettings, 'current'> & {
  readonly ballot?: Ballot | undefined;
  /** Present if the trainee has a team in the current lab, and has not opened it. */
  readonly isAwaited?: true;
};

/** The routes that a trainee uses with the token of their seat in a course. */
export const traineeRoutes = {
  getCourse: route('GET', '/class/course', { response: courseProgressSchema }),
  getCourseStatus: route('GET', '/class/course/current', { response: trusted<CourseStatus>() }),
  vote: route('POST', '/class/course/vote', { body: voteSchema }),
  enterActivity: route('POST', '/class/course/activities/:id', {
    body: enterActivitySchema,
    response: readonlyObject({ pin: z.string(), token: z.string() }),
  }),
};
