import type { FastifyInstance } from 'fastify';
import { courseRoutes } from '#api';
import type { CoursePlan } from '#classroom';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import type { ServerServices } from '../services.ts';
import { exportPlan } from './export-plan.ts';

/** Returns a plan's SCORM package as a ZIP file, or null if the package would have no graded lab. */
export type ScormPackager = (
  courseId: string,
  plan: CoursePlan,
  version: '1.2' | '2004',
) => Promise<Buffer | null>;

/** Adds the route from which an instructor downloads a course as a SCORM package. */
export function addScormRoute(
  app: FastifyInstance,
  { store, courses }: ServerServices,
  createPackage: ScormPackager,
): void {
  addRoute(app, courseRoutes.exportScorm, async ({ request, reply, params, readQuery }) => {
    const course = await courses.get(params.id);
    const { version } = readQuery();
    const zip = await createPackage(course.id, await exportPlan(store, course), version).catch(
      (error: unknown) => {
        request.log.error({ err: error }, 'A SCORM package could not be created');
        throw new HttpError(500, 'scormFailed');
      },
    );
    if (zip === null) throw new HttpError(409, 'noScormLab');
    reply.type('application/zip');
    return zip;
  });
}
