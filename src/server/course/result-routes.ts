import type { FastifyInstance } from 'fastify';
import { labRoutes, seatRoutes } from '#api';
import {
  type DeskOverview,
  type GradedDesk,
  isFinishedAttempt,
  type LabResult,
  type OwnResult,
} from '#classroom';
import { requireSeat } from '../admission/seat-sessions.ts';
import { toClassRecord } from '../classes/class-format.ts';
import { isLabSeat } from '../classes/class-kinds.ts';
import { findCourseOf } from '../history/history-store.ts';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import type { ServerServices } from '../services.ts';
import { buildGradebook, readLabResult } from './gradebook.ts';
import { withDueReports } from './report-deadline.ts';

/** Adds the route from which a lab's dashboard takes its points, so that they are those of the gradebook. */
export function addResultsRoute(app: FastifyInstance, services: ServerServices): void {
  const { store, overview } = services;
  addRoute(app, labRoutes.getResults, async ({ params }) => {
    const lab = await store.activityById(params.id);
    if (lab?.kind !== 'lab') throw new HttpError(404, 'noClass');
    const course = await findCourseOf(store, lab);
    const [desks, { rows }] = await Promise.all([
      overview.desks(lab.id),
      buildGradebook(services, course ?? lab, [lab]),
    ]);
    const results = rows.flatMap(({ name, cells: [cell = null], grades: [grade] }) =>
      grade === undefined ? [] : { name, cell, grade },
    );
    return {
      class: toClassRecord(lab),
      desks: withDueReports(desks, rows).map(
        (desk): GradedDesk => ({ ...desk, results: results.filter((one) => isAt(desk, one)) }),
      ),
      clock: Date.now(),
    };
  });
}

/** A trainee without any work, and a team member whose work is being verified, are known only by name. */
const isAt = (desk: DeskOverview, { name, cell }: LabResult): boolean =>
  cell?.seat === desk.id ||
  ((cell === null || cell.isVerifying === true) && (desk.members ?? [desk]).some((one) => one.name === name));

/** Leaves out everything that would help with a run in progress, such as its mistakes or the medal it has so far. */
function toOwnResult({ cell, grade: { status, percent } }: LabResult): OwnResult {
  const current = cell?.attempts.find(({ attempt }) => attempt === cell.attempt);
  if (current === undefined) return {};
  const { score, ending, ungraded, hasSeenAnswer, laterPoints } = current;
  if (score !== null && !isFinishedAttempt(current) && laterPoints === undefined) return {};
  return {
    attempt: {
      score,
      ...(ending && { ending }),
      ...(ungraded && { ungraded }),
      ...(hasSeenAnswer && { hasSeenAnswer }),
    },
    grade: { status, percent },
  };
}

/** Adds the route from which a lab shows a trainee their points. */
export function addOwnResultRoute(app: FastifyInstance, services: ServerServices): void {
  addRoute(app, seatRoutes.getResult, async ({ request }) => {
    const seat = await requireSeat(services.store, request);
    if (!isLabSeat(seat)) throw new HttpError(404, 'noSeat');
    return toOwnResult(await readLabResult(services, seat));
  });
}
