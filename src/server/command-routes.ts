import type { FastifyInstance } from 'fastify';
import {
  getTypicalSimulatedTime,
  type InstructorCommand,
  type InstructorCommandBody,
  instructorCommandSchema,
} from '#classroom';
import type { AnyClass } from './class-kinds.ts';
import { ControlLeases } from './control-leases.ts';
import { type ById, HttpError, parseRequest } from './requests.ts';
import type { ClassStore } from './store/class-store.ts';

/** Records how far self-paced recipients have played, which cannot be reconstructed later. */
async function withSentTime(
  store: ClassStore,
  target: AnyClass,
  command: InstructorCommandBody,
): Promise<Omit<InstructorCommand, 'n' | 'given'>> {
  const { to, at, say, do: action } = command;
  const isLessonStep = say !== undefined || action?.type === 'injectFault';
  const isSelfPaced = target.kind !== 'lab' || target.clock === 'own';
  if (!isSelfPaced || at !== null || !isLessonStep) return command;
  const states = await store.states(target.id);
  const desks = to === 'all' ? [...states.values()] : to.flatMap((seat) => states.get(seat) ?? []);
  return { ...command, sentAt: getTypicalSimulatedTime(desks, Date.now()) };
}

/** Adds the routes for sending and listing a class's instructor commands, and for keeping control of a desk. */
export function addCommandRoutes(app: FastifyInstance, store: ClassStore): void {
  const send = async (classId: string, command: InstructorCommandBody): Promise<number | null> => {
    const n = await store.addCommand(classId, command, Date.now());
    // Only log a failed notification. The stored command will be delivered anyway, and an error would make
    // the instructor repeat it.
    await store.database
      .publish(`orders ${classId}`)
      .catch((error: unknown) =>
        app.log.warn({ err: error }, 'An instructor command will be delivered late'),
      );
    return n;
  };
  const leases = new ControlLeases(store, app.log, send);
  app.addHook('onClose', async () => leases.close());

  app.post<ById>('/seats/:id/control', async ({ params }) => {
    if ((await store.seatBy('id', params.id)) === null) throw new HttpError(404, 'noSeat');
    await leases.renew(params.id);
    return {};
  });

  app.get<ById>('/classes/:id/orders', async ({ params }) => ({
    orders: await store.commandsAfter(params.id, 0),
  }));

  app.post<ById>('/classes/:id/orders', async ({ params, body }) => {
    const command = parseRequest(instructorCommandSchema, body) as unknown as InstructorCommandBody;
    const found = await store.classBy('id', params.id);
    if (found === null) throw new HttpError(404, 'noClass');
    if (found.kind === 'lab' && found.isChallenge && (command.do?.type === 'injectFault' || command.at))
      throw new HttpError(400, 'notInChallenge', found.levelId);
    const { withdraw } = command;
    if (withdraw !== undefined) {
      const [planned] = await store.commandsAfter(params.id, withdraw - 1);
      if (planned?.n !== withdraw || planned.at === null) throw new HttpError(400, 'malformed', 'withdraw');
    }
    return { n: await send(found.id, await withSentTime(store, found, command)) };
  });
}
