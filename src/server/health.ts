import type { FastifyInstance } from 'fastify';
import type { Database } from './store/database.ts';

/** Adds the health check route for load balancers, and logs when the database disconnects or reconnects. */
export function addHealthRoute(app: FastifyInstance, database: Database): void {
  database.subscribe((message) => {
    if (message === 'disconnected') app.log.error('The database connection was lost; reconnecting');
    if (message === 'reconnected') app.log.warn('The database connection was restored');
  });

  app.get('/class/health', async (_request, reply) => {
    const isHealthy = await database.queries
      .selectFrom('classes')
      .select('id')
      .limit(1)
      .execute()
      .then(
        () => true,
        () => false,
      );
    reply.header('cache-control', 'no-store').code(isHealthy ? 200 : 503);
    return { status: isHealthy ? 'ok' : 'unavailable' };
  });
}
