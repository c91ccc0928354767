import type { FastifyInstance } from 'fastify';
import { POLL_LEASE_MS, pollSchema } from '#classroom';
import { type ById, parseRequest } from '../requests.ts';
import type { ServerServices } from '../services.ts';
import { closePoll, countVotes, openPoll } from './vote-store.ts';

/** Adds the routes with which the presenter runs a course's polls. */
export function addPollRoutes(app: FastifyInstance, { store, courses, exams }: ServerServices): void {
  app.post<ById>('/courses/:id/poll', async ({ params, body }) => {
    const { id } = await courses.get(params.id);
    const poll = parseRequest(pollSchema, body);
    await store.db.transaction().execute((db) => openPoll(db, id, poll, exams.now() + POLL_LEASE_MS));
    return {};
  });

  app.delete<ById>('/courses/:id/poll', async ({ params }) => {
    await closePoll(store.db, (await courses.get(params.id)).id);
    return {};
  });

  app.get<ById>('/courses/:id/votes', async ({ params }) =>
    countVotes(store.db, (await courses.get(params.id)).id),
  );
}
