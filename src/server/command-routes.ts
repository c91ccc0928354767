import type { FastifyInstance } from 'fastify';
import { type InstructorCommandBody, instructorCommandSchema } from '#classroom';
import { type ById, HttpError, parseRequest } from './requests.ts';
import type { ClassStore } from './store/class-store.ts';

/** Adds the routes for sending and listing a class's instructor commands. */
export function addCommandRoutes(app: FastifyInstance, store: ClassStore): void {
  app.get<ById>('/classes/:id/orders', async ({ params }) => ({
    orders: await store.commandsAfter(params.id, 0),
  }));

  app.post<ById>('/classes/:id/orders', async ({ params, body }) => {
    const command = parseRequest(instructorCommandSchema, body) as unknown as InstructorCommandBody;
    if ((await store.classBy('id', params.id)) === null) throw new HttpError(404, 'noClass');
    const { withdraw } = command;
    if (withdraw !== undefined) {
      const [planned] = await store.commandsAfter(params.id, withdraw - 1);
      if (planned?.n !== withdraw || planned.at === null) throw new HttpError(400, 'malformed', 'withdraw');
    }
    const n = await store.addCommand(params.id, command, Date.now());
    // Only log a failed notification. The stored command will be delivered anyway, and an error would make
    // the instructor repeat it.
    await store.database
      .publish(`orders ${params.id}`)
      .catch((error: unknown) =>
        app.log.warn({ err: error }, 'An instructor command will be delivered late'),
      );
    return { n };
  });
}
