import type { FastifyInstance } from 'fastify';
import { removalOptionsSchema } from '#classroom';
import { type ById, HttpError, parseRequest } from '../requests.ts';
import type { ServerServices } from '../services.ts';
import { listTraineeSeats } from '../team/team-seats.ts';
import { getAuthorship } from './authorship.ts';
import { findHistoryId, readNamedHistory } from './history-store.ts';
import { voidKeptGrade } from './kept-grades.ts';
import { previewRemoval, removeSeat } from './remove.ts';
import { purge, restore } from './restore.ts';

interface ByEntry {
  readonly Params: { readonly id: string; readonly n: string };
}

/** Adds the instructor's routes for removing seats, reading the history and undoing removals. */
export function addHistoryRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store } = services;
  const historyIdOf = async (id: string) => {
    const found = await store.classBy('id', id);
    if (found === null) throw new HttpError(404, 'noClass');
    return findHistoryId(store, found);
  };

  const listSeats = async (id: string) => {
    const seat = await store.seatBy('id', id);
    return seat === null ? [] : listTraineeSeats(store.db, seat);
  };

  app.get<ById>('/seats/:id/removal', async ({ params }) => {
    const [seat] = await listSeats(params.id);
    if (seat === undefined || seat.class.kind === 'course') throw new HttpError(404, 'noSeat');
    return previewRemoval(services, { ...seat, class: seat.class });
  });

  app.delete<ById>('/seats/:id', async ({ params, query, instructor }) => {
    const options = parseRequest(removalOptionsSchema, query);
    for (const seat of await listSeats(params.id))
      await removeSeat(services, seat, options, await getAuthorship(services, instructor));
    return {};
  });

  app.get<ById>('/classes/:id/history', async ({ params }) => {
    const historyId = await historyIdOf(params.id);
    const entries = await readNamedHistory(store.db, historyId);
    return { history: entries.filter(({ activity }) => [historyId, activity?.id].includes(params.id)) };
  });

  app.post<ByEntry>('/classes/:id/history/:n/restore', async ({ params, instructor }) => {
    const author = await getAuthorship(services, instructor);
    await restore(services, await historyIdOf(params.id), Number(params.n), author);
    return {};
  });

  app.post<ByEntry>('/classes/:id/history/:n/void', async ({ params, instructor }) => {
    const author = await getAuthorship(services, instructor);
    await voidKeptGrade(store, await historyIdOf(params.id), Number(params.n), author);
    return {};
  });

  app.post<ByEntry>('/classes/:id/history/:n/purge', async ({ params, instructor }) => {
    const author = await getAuthorship(services, instructor);
    await purge(store, await historyIdOf(params.id), Number(params.n), author);
    return {};
  });
}
