import type { FastifyInstance } from 'fastify';
import { seatRoutes } from '#api';
import { isPlaceholderName } from '#classroom';
import { addJoinRoutes } from '../admission/join-routes.ts';
import { requireSeat } from '../admission/seat-sessions.ts';
import { hasParentCourse, isLabSeat } from '../classes/class-kinds.ts';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import { getSeatOutlook, openLabSeat } from '../lab/lab-seat.ts';
import type { ServerServices } from '../services.ts';
import { addScriptRoutes } from './script-routes.ts';

/** The routes that a trainee's browser uses to join a class and open its seat. */
export function addTraineeSeatRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store } = services;
  addJoinRoutes(app, services);
  addScriptRoutes(app, services);

  addRoute(app, seatRoutes.rename, async ({ request, readBody }) => {
    const { name } = readBody();
    const seat = await requireSeat(store, request);
    // In a course that is joined by PIN, only the instructor can change a name.
    const isInCourse = seat.class.kind === 'course' || hasParentCourse(seat.class);
    if (isInCourse || !isPlaceholderName(seat.name) || !(await store.renameSeat(seat, name)))
      throw new HttpError(409, 'nameTaken');
    await services.courses.roster.adoptLmsName(seat.id, name);
    return {};
  });

  addRoute(app, seatRoutes.getGrading, async ({ request }) => {
    const seat = await requireSeat(store, request);
    if (!isLabSeat(seat)) throw new HttpError(404, 'noSeat');
    return getSeatOutlook(services, seat);
  });

  addRoute(app, seatRoutes.open, async ({ request }) => {
    const seat = await requireSeat(store, request);
    // Course and exam seats are loaded through separate routes.
    if (seat.class.kind === 'course') return { isCourse: true };
    if (seat.class.kind !== 'lab') return { isExam: true, coursePin: seat.class.parent?.coursePin };
    return openLabSeat(services, { ...seat, class: seat.class });
  });
}
