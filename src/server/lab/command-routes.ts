import type { FastifyInstance } from 'fastify';
import { deskRoutes, labRoutes } from '#api';
import { getTypicalSimulatedTime, type InstructorCommand, type InstructorCommandBody } from '#classroom';
import { parseCommand } from '#domain';
import { findFaultSpec } from '#domain/selectors';
import type { AnyClass } from '../classes/class-kinds.ts';
import { ControlLeases } from '../desk/control-leases.ts';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import type { ClassStore } from '../store/class-store.ts';
import { findRunsInProgress } from './command-recipients.ts';
import { requireInjectableFaults } from './require-faults.ts';

type UnnumberedCommand = Omit<InstructorCommand, 'n' | 'given'>;

const isFaultCommand = ({ do: action }: InstructorCommandBody): boolean =>
  action?.type === 'injectFault' || action?.type === 'healFault';

/** Records whom an immediate command reaches and how far they have played, which cannot be reconstructed later. */
async function withCircumstances(
  store: ClassStore,
  target: AnyClass,
  command: InstructorCommandBody,
): Promise<UnnumberedCommand> {
  const { to, at, say, do: action } = command;
  if (at !== null || (say === undefined && action === undefined)) return command;
  const states = await store.states(target.id);
  const desks = to === 'all' ? [...states.values()] : to.flatMap((seat) => states.get(seat) ?? []);
  const isLessonStep = say !== undefined || action?.type === 'injectFault';
  const isSelfPaced = target.kind !== 'lab' || target.clock === 'own';
  return {
    ...command,
    ...(isSelfPaced && isLessonStep && { sentAt: getTypicalSimulatedTime(desks, Date.now()) }),
    ...(action !== undefined && findRunsInProgress(to, await store.seatsOf(target.id), states, Date.now())),
  };
}

/** Completes a withdrawal, so that it also repairs a fault wherever the fault has already occurred. */
async function withRepair(
  store: ClassStore,
  classId: string,
  command: InstructorCommandBody,
  withdraw: number,
): Promise<UnnumberedCommand> {
  const [original] = await store.commandsAfter(classId, withdraw - 1);
  const injection = original?.do?.type === 'injectFault' ? original.do : undefined;
  if (original?.n !== withdraw || (original.at === null && injection === undefined))
    throw new HttpError(400, 'malformed', 'withdraw');
  if (injection === undefined || findFaultSpec(injection.fault)?.heal === undefined) return command;
  return { ...command, do: { ...injection, type: 'healFault', withdraws: true } };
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

  addRoute(app, deskRoutes.renewControl, async ({ params }) => {
    if ((await store.seatBy('id', params.id)) === null) throw new HttpError(404, 'noSeat');
    await leases.renew(params.id);
    return {};
  });

  addRoute(app, labRoutes.listCommands, async ({ params }) => ({
    orders: await store.commandsAfter(params.id, 0),
  }));

  addRoute(app, labRoutes.sendCommand, async ({ params, readBody }) => {
    const command = readBody();
    const found = await store.classBy('id', params.id);
    if (found === null) throw new HttpError(404, 'noClass');
    if (found.kind === 'lab' && (isFaultCommand(command) || command.at)) requireInjectableFaults(found);
    if (command.do !== undefined && !parseCommand(command.do).ok) throw new HttpError(400, 'malformed', 'do');
    const { withdraw } = command;
    const completed =
      withdraw === undefined
        ? withCircumstances(store, found, command)
        : withRepair(store, found.id, command, withdraw);
    return { n: await send(found.id, await completed) };
  });
}
