import type { FastifyInstance } from 'fastify';
import { courseRoutes } from '#api';
import { POLL_LEASE_MS } from '#classroom';
import { addRoute } from '../http/add-route.ts';
import type { ServerServices } from '../services.ts';
import { closePoll, countVotes, openPoll } from './vote-store.ts';

/** Adds the routes with which the presenter runs a course's polls. */
export function addPollRoutes(app: FastifyInstance, { store, courses, exams }: ServerServices): void {
  addRoute(app, courseRoutes.openPoll, async ({ params, readBody }) => {
    const { id } = await courses.get(params.id);
    const poll = readBody();
    await store.db.transaction().execute((db) => openPoll(db, id, poll, exams.now() + POLL_LEASE_MS));
    return {};
  });

  addRoute(app, courseRoutes.closePoll, async ({ params }) => {
    await closePoll(store.db, (await courses.get(params.id)).id);
    return {};
  });

  addRoute(app, courseRoutes.countVotes, async ({ params }) =>
    countVotes(store.db, (await courses.get(params.id)).id),
  );
}
