import type { FastifyInstance } from 'fastify';
import { publicRoutes } from '#api';
import { addRoute } from './add-route.ts';
import type { Database } from './store/database.ts';

/** Checking for free space writes to the disk, so requests within this interval share one result. */
const SPACE_CHECK_INTERVAL_MS = 1000;

/** Adds the health check route for load balancers, and logs when the database disconnects or reconnects. */
export function addHealthRoute(app: FastifyInstance, database: Database): void {
  database.subscribe((message) => {
    if (message === 'disconnected') app.log.error('The database connection was lost; reconnecting');
    if (message === 'reconnected') app.log.warn('The database connection was restored');
  });

  let spaceCheck: { readonly time: number; readonly isFull: Promise<boolean> } | undefined;
  const getStatus = async () => {
    await database.queries.selectFrom('classes').select('id').limit(1).execute();
    const time = performance.now();
    if (spaceCheck === undefined || time - spaceCheck.time >= SPACE_CHECK_INTERVAL_MS)
      spaceCheck = { time, isFull: database.isDiskFull() };
    return (await spaceCheck.isFull) ? 'diskFull' : 'ok';
  };

  addRoute(app, publicRoutes.getHealth, async ({ reply }) => {
    const status = await getStatus().catch(() => 'unavailable');
    reply.header('cache-control', 'no-store').code(status === 'ok' ? 200 : 503);
    return { status };
  });
}
