import type { FastifyInstance, FastifyRequest } from 'fastify';
import {
  gradingRuleRequestSchema,
  labStateRequestSchema,
  newCourseSchema,
  rosterRequestSchema,
  type Seat,
} from '#classroom';
import { type LevelProvider, loadLevelOrThrow } from '../level-provider.ts';
import { type ById, getBearerToken, HttpError, parseRequest } from '../requests.ts';
import { hashToken } from '../secrets.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { CourseService } from './course-service.ts';
import type { GradebookService } from './gradebook-service.ts';

const MAX_ROSTER_BYTES = 256_000;

/** Adds the instructor's routes for managing courses. */
export function addCourseRoutes(
  app: FastifyInstance,
  courses: CourseService,
  gradebooks: GradebookService,
  levels: LevelProvider,
): void {
  app.post('/courses', async ({ body }) => {
    const { levelIds, ...options } = parseRequest(newCourseSchema, body);
    const labs = levelIds.map((id) => loadLevelOrThrow(levels, id));
    return courses.create(options, labs);
  });

  app.get<ById>('/courses/:id', async ({ params }) => gradebooks.ofCourse(await courses.get(params.id)));

  app.post<ById>('/courses/:id/roster', { bodyLimit: MAX_ROSTER_BYTES }, async ({ params, body }) => {
    await courses.addToRoster(await courses.get(params.id), parseRequest(rosterRequestSchema, body).names);
    return {};
  });

  app.post<ById>('/courses/:id/rule', async ({ params, body }) => {
    await courses.update(await courses.get(params.id), parseRequest(gradingRuleRequestSchema, body));
    return {};
  });

  app.post<{ Params: { readonly id: string; readonly lab: string } }>(
    '/courses/:id/labs/:lab',
    async ({ params, body }) => {
      const { state } = parseRequest(labStateRequestSchema, body);
      await courses.setLabState(await courses.get(params.id), params.lab, state);
      return {};
    },
  );
}

/** Adds the routes that a trainee uses with the token of their seat in a course. */
export function addTraineeCourseRoutes(
  app: FastifyInstance,
  store: ClassStore,
  courses: CourseService,
  gradebooks: GradebookService,
): void {
  const traineeOf = async (request: FastifyRequest): Promise<Seat> => {
    const seat = await store.seatBy('token', hashToken(getBearerToken(request)));
    if (seat?.settings.course === undefined) throw new HttpError(404, 'noSeat');
    return seat;
  };

  app.get('/class/course', async (request) => {
    const trainee = await traineeOf(request);
    return gradebooks.ofTrainee(await courses.get(trainee.classId), trainee);
  });

  // Browsers poll this route during a lab, so it reads only the trainee's seat.
  app.get('/class/course/current', async (request) => ({
    lab: (await traineeOf(request)).settings.course?.current ?? null,
  }));

  app.post<ById>('/class/course/labs/:id', async (request) =>
    courses.enterLab(await traineeOf(request), request.params.id),
  );
}
