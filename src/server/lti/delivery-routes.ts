import type { FastifyInstance } from 'fastify';
import { classRoutes } from '#api';
import type { UndeliveredGrades } from '#classroom';
import { loadActivities } from '../course/course-record.ts';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import type { ClassStore } from '../store/class-store.ts';
import { fromJson } from '../store/json.ts';
import { RETRY_MESSAGE } from './grade-passback.ts';
import { LtiStore } from './lti-store.ts';
import { parseStoredScore } from './result.ts';

/** Adds the instructor's routes that list the grades that an LMS has not received, and that resend them. */
export function addGradeDeliveryRoutes(app: FastifyInstance, store: ClassStore): void {
  const lti = new LtiStore(store.database);
  const activitiesOf = async (id: string) => {
    const found = await store.classBy('id', id);
    if (found === null) throw new HttpError(404, 'noClass');
    return loadActivities(store, found);
  };

  addRoute(app, classRoutes.listUndelivered, async ({ params }) => {
    const grades: UndeliveredGrades['grades'] = [];
    for (const { id, title: activity } of await activitiesOf(params.id))
      for (const { seat, name, result, problem } of await lti.listUndelivered(id))
        grades.push({
          seat,
          name,
          activity,
          points: parseStoredScore(result).points,
          problem: fromJson(problem),
        });
    return { grades };
  });

  addRoute(app, classRoutes.resendGrades, async ({ params }) => {
    for (const { id } of await activitiesOf(params.id)) await lti.retryRejected(id);
    await store.database.publish(RETRY_MESSAGE);
    return {};
  });
}
