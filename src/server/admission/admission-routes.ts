import type { FastifyInstance } from 'fastify';
import { admissionRoutes, type SeatRequest } from '#api';
import { toNameKey } from '#classroom';
import { type AnyClass, isCourseSeat } from '../classes/class-kinds.ts';
import type { Trainee } from '../course/course-roster.ts';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import { newId } from '../secrets.ts';
import type { ServerServices } from '../services.ts';
import { addStandaloneSeat } from './add-seat.ts';
import {
  deleteRequests,
  deleteRequestsFor,
  listPendingRequests,
  listWaitingRequests,
  markAdmitted,
  toRequestNumber,
} from './seat-requests.ts';
import { replaceCode } from './seat-sessions.ts';

interface PendingRequest {
  readonly token: string;
  readonly name: string;
}

/** Gives a waiting browser the seat with its name, which is added if necessary. Returns the seat's ID. */
async function grantSeat(
  { store, courses: { roster } }: ServerServices,
  target: AnyClass,
  { token, name }: PendingRequest,
): Promise<string | null> {
  const known = (await roster.find(target.id, name))?.id;
  if (target.kind === 'course') {
    const trainee = known ?? (await roster.enroll(target.id, name));
    if (trainee !== null) await roster.signIn(trainee, token);
    return trainee;
  }
  if (known === undefined) return addStandaloneSeat(store, target, name, token);
  await store.db.updateTable('seats').set({ token }).where('id', '=', known).execute();
  await store.database.publish(`line ${known} given`);
  return known;
}

/** Admits each request, and denies the others for the same name. */
async function admit(services: ServerServices, target: AnyClass, requests: readonly PendingRequest[]) {
  const { db } = services.store;
  for (const request of new Map(requests.map((one) => [toNameKey(one.name), one])).values()) {
    const seat = await grantSeat(services, target, request);
    if (seat === null) throw new HttpError(409, 'nameTaken');
    await markAdmitted(db, request.token, seat);
    await deleteRequestsFor(db, target.id, request.name);
  }
}

/** Describes requests in the order of their names, so that those for the same name are adjacent. */
function describeRequests(
  requests: readonly PendingRequest[],
  trainees: readonly Trainee[],
): readonly SeatRequest[] {
  const byName = new Map(trainees.map((one) => [toNameKey(one.name), one]));
  const unknown = trainees.some(({ hasJoined }) => !hasJoined) ? 'unlisted' : 'new';
  const keys = requests.map(({ name }) => toNameKey(name));
  return requests
    .map(({ token, name }): SeatRequest => {
      const trainee = byName.get(toNameKey(name));
      return {
        id: token,
        name: trainee?.name ?? name,
        number: toRequestNumber(token),
        kind: trainee === undefined ? unknown : trainee.hasJoined ? 'taken' : 'roster',
        isContested: keys.filter((key) => key === toNameKey(name)).length > 1,
      };
    })
    .sort((a, b) => a.name.localeCompare(b.name) || a.id.localeCompare(b.id));
}

/** Adds the instructor's routes for the admission lock, requests for admission and personal codes. */
export function addAdmissionRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store, courses } = services;
  const getClass = async (id: string) => {
    const found = await store.classBy('id', id);
    if (found === null) throw new HttpError(404, 'noClass');
    return found;
  };

  addRoute(app, admissionRoutes.setLock, async ({ params, readBody }) => {
    await store.setLocked((await getClass(params.id)).id, readBody().isLocked);
    return {};
  });

  addRoute(app, admissionRoutes.listRequests, async ({ params }) => {
    const pending = await listWaitingRequests(store.db, (await getClass(params.id)).id);
    const trainees = pending.length === 0 ? [] : await courses.roster.list(params.id);
    return { requests: describeRequests(pending, trainees) };
  });

  addRoute(app, admissionRoutes.answerRequests, async ({ params, readBody }) => {
    const target = await getClass(params.id);
    const { ids, isAdmitted } = readBody();
    const requests = (await listPendingRequests(store.db, target.id)).filter(({ token }) =>
      ids.includes(token),
    );
    await (isAdmitted ? admit(services, target, requests) : deleteRequests(store.db, requests));
    return {};
  });

  addRoute(app, admissionRoutes.replaceCode, async ({ params }) => {
    if (!isCourseSeat(await store.seatBy('id', params.id))) throw new HttpError(404, 'noSeat');
    await replaceCode(store, params.id, newId());
    return {};
  });
}
