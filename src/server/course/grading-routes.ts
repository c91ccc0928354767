import type { FastifyInstance } from 'fastify';
import { classRoutes, courseRoutes, deskRoutes } from '#api';
import { isCourseSeat } from '../classes/class-kinds.ts';
import { getAuthorship } from '../history/authorship.ts';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import type { ServerServices } from '../services.ts';
import { buildGradebook } from './gradebook.ts';
import { previewGradingUpgrade, upgradeGrading } from './grading-version.ts';
import { previewImpact } from './impact.ts';
import { sendGradebook } from './send-gradebook.ts';

/** Adds the instructor's routes for adjusting grades, previewing changes and switching the grading rules. */
export function addGradingRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store, courses } = services;

  addRoute(app, deskRoutes.adjust, async ({ params, instructor, readBody }) => {
    const trainee = await store.seatBy('id', params.id);
    if (!isCourseSeat(trainee)) throw new HttpError(404, 'noSeat');
    const { id, isLms, activities } = trainee.class;
    if (isLms) throw new HttpError(409, 'managedByLms');
    if (!activities.includes(params.activity)) throw new HttpError(404, 'noClass');
    const adjustment = readBody();
    const author = await getAuthorship(services, instructor);
    await courses.adjustments.add(id, trainee.id, params.activity, { ...adjustment, ...author });
    return {};
  });

  addRoute(app, classRoutes.previewImpact, async ({ params, readBody }) => {
    const found = await store.classBy('id', params.id);
    if (found === null) throw new HttpError(404, 'noClass');
    return previewImpact(services, found, readBody());
  });

  addRoute(
    app,
    courseRoutes.previewGrading,
    async ({ params }) => {
      const course = await courses.get(params.id);
      const upgraded = await previewGradingUpgrade(store, course);
      return buildGradebook(services, course, upgraded);
    },
    sendGradebook,
  );

  addRoute(app, courseRoutes.upgradeGrading, async ({ params, readBody }) => {
    readBody();
    await upgradeGrading(store, await courses.get(params.id));
    return {};
  });
}
