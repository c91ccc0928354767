import type { FastifyInstance } from 'fastify';
import { publicRoutes } from '#api';
import type { ServerServices } from '../services.ts';
import { DatabaseDamagedError } from '../store/storage-error.ts';
import { addRoute } from './add-route.ts';

/** The checks read every class and write to the disk, so requests within this interval share one result. */
const CHECK_INTERVAL_MS = 1000;

/** Adds the health check route for load balancers, and logs when the database disconnects or reconnects. */
export function addHealthRoute(
  app: FastifyInstance,
  { store: { database }, snapshots }: ServerServices,
): void {
  database.subscribe((message) => {
    if (message === 'disconnected') app.log.error('The database connection was lost; reconnecting');
    if (message === 'reconnected') app.log.warn('The database connection was restored');
  });

  const check = async () => {
    if ((await snapshots.findDamage()) !== null) return 'damaged';
    return (await database.isDiskFull()) ? 'diskFull' : 'ok';
  };
  let last: { readonly time: number; readonly status: Promise<string> } | undefined;
  const getStatus = async () => {
    await database.tables().catch((error: unknown) => {
      if (!(error instanceof DatabaseDamagedError)) throw error;
    });
    const time = performance.now();
    if (last === undefined || time - last.time >= CHECK_INTERVAL_MS) last = { time, status: check() };
    return last.status;
  };

  addRoute(app, publicRoutes.getHealth, async ({ reply }) => {
    const status = await getStatus().catch(() => 'unavailable');
    reply.header('cache-control', 'no-store').code(status === 'ok' ? 200 : 503);
    return { status };
  });
}
