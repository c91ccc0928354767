import type { FastifyInstance } from 'fastify';
import { deskRoutes, historyRoutes } from '#api';
import { listEntriesOfRemoval } from '#classroom';
import type { AnyClass } from '../classes/class-kinds.ts';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import type { ServerServices } from '../services.ts';
import type { ClassStore } from '../store/class-store.ts';
import { getAuthorship } from './authorship.ts';
import { listStoredTrainees } from './erase.ts';
import { findCourseOf, readHistory, readNamedHistory } from './history-store.ts';
import { voidKeptGrade } from './kept-grades.ts';
import { previewRemoval, removeSeat } from './remove.ts';
import { purge, restore } from './restore.ts';

/** Returns the course that contains a class, or the class itself. */
async function getRoot(store: ClassStore, id: string): Promise<AnyClass> {
  const found = await store.classBy('id', id);
  if (found === null) throw new HttpError(404, 'noClass');
  return (await findCourseOf(store, found)) ?? found;
}

/** Adds the instructor's routes for removing seats, erasing trainees, reading the history and undoing removals. */
export function addHistoryRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store } = services;
  const historyIdOf = async (id: string) => (await getRoot(store, id)).id;

  /** Applies a change to an entry or, with `?team`, to all that remains of a team's removal. */
  const changeRemoval = async (
    params: { readonly id: string; readonly n: string },
    team: unknown,
    change: (historyId: string, n: number) => Promise<void>,
  ) => {
    const [historyId, n] = [await historyIdOf(params.id), Number(params.n)];
    const history = team === undefined ? [] : await readHistory(store.db, historyId);
    const entry = history.find((one) => one.n === n);
    const entries = entry ? listEntriesOfRemoval(history, entry).filter(({ canRestore }) => canRestore) : [];
    // A member who has left the course must not keep the others from being restored.
    const errors: unknown[] = [];
    for (const one of entries.length > 0 ? entries : [{ n }])
      await change(historyId, one.n).catch((error: unknown) => errors.push(error));
    if (errors.length > 0) throw errors[0];
    return {};
  };

  addRoute(app, deskRoutes.previewRemoval, async ({ params }) => {
    const seat = await store.seatBy('id', params.id);
    if (seat === null || seat.class.kind === 'course') throw new HttpError(404, 'noSeat');
    return previewRemoval(services, { ...seat, class: seat.class });
  });

  addRoute(app, deskRoutes.remove, async ({ params, instructor, readQuery }) => {
    const options = readQuery();
    const seat = await store.seatBy('id', params.id);
    if (seat !== null) await removeSeat(services, seat, options, await getAuthorship(services, instructor));
    return {};
  });

  addErasureRoutes(app, services);

  addRoute(app, historyRoutes.list, async ({ params }) => {
    const historyId = await historyIdOf(params.id);
    const entries = await readNamedHistory(store.db, historyId);
    return { history: entries.filter(({ activity }) => [historyId, activity?.id].includes(params.id)) };
  });

  addRoute(app, historyRoutes.restore, async ({ params, instructor, readQuery }) => {
    const author = await getAuthorship(services, instructor);
    return changeRemoval(params, readQuery().team, (historyId, n) => restore(services, historyId, n, author));
  });

  addRoute(app, historyRoutes.void, async ({ params, instructor }) => {
    const author = await getAuthorship(services, instructor);
    await voidKeptGrade(store, await historyIdOf(params.id), Number(params.n), author);
    return {};
  });

  addRoute(app, historyRoutes.purge, async ({ params, instructor, readQuery }) => {
    const author = await getAuthorship(services, instructor);
    return changeRemoval(params, readQuery().team, async (historyId, n) => {
      await purge(store, historyId, n, author);
      app.log.warn({ class: historyId, entry: n, by: author.by }, 'Removed work was deleted permanently');
    });
  });
}

function addErasureRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store } = services;
  addRoute(app, historyRoutes.listTrainees, async ({ params }) => ({
    trainees: await listStoredTrainees(store.db, (await getRoot(store, params.id)).id),
  }));

  addRoute(app, historyRoutes.eraseTrainee, async ({ params, instructor }) => {
    const author = await getAuthorship(services, instructor);
    const request = { classId: (await getRoot(store, params.id)).id, trainee: params.trainee, author };
    if (!(await services.snapshots.erase(request))) throw new HttpError(404, 'noSeat');
    return {};
  });
}
