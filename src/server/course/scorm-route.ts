import type { FastifyInstance } from 'fastify';
import { z } from 'zod/mini';
import type { CoursePlan } from '#classroom';
import { type ById, HttpError, parseRequest } from '../requests.ts';
import type { ServerServices } from '../services.ts';
import { exportPlan } from './export-plan.ts';

const querySchema = z.object({ version: z._default(z.enum(['1.2', '2004']), '2004') });

/** Returns a plan's SCORM package as a ZIP file, or null if the package would have no graded lab. */
export type ScormPackager = (
  courseId: string,
  plan: CoursePlan,
  version: z.infer<typeof querySchema>['version'],
) => Promise<Buffer | null>;

/** Adds the route from which an instructor downloads a course as a SCORM package. */
export function addScormRoute(
  app: FastifyInstance,
  { store, courses }: ServerServices,
  createPackage: ScormPackager,
): void {
  app.get<ById>('/courses/:id/scorm', async ({ params, query, log }, reply) => {
    const course = await courses.get(params.id);
    const { version } = parseRequest(querySchema, query);
    const zip = await createPackage(course.id, await exportPlan(store, course), version).catch(
      (error: unknown) => {
        log.error({ err: error }, 'A SCORM package could not be created');
        throw new HttpError(500, 'scormFailed');
      },
    );
    if (zip === null) throw new HttpError(409, 'noScormLab');
    return reply.type('application/zip').send(zip);
  });
}
