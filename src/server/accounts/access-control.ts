import type { FastifyInstance, FastifyRequest } from 'fastify';
import type { AnyClass } from '../classes/class-kinds.ts';
import { getBearerToken, HttpError } from '../http/requests.ts';
import type { ClassStore } from '../store/class-store.ts';
import { ADMINISTRATOR, type InstructorAccounts } from './instructor-accounts.ts';

declare module 'fastify' {
  interface FastifyRequest {
    /** The ID of the signed-in instructor. Set only on routes behind `restrictToInstructors`. */
    instructor: string;
  }
}

const INSTRUCTOR_PREFIX = '/class/trainer';

/** Whether an instructor can read and change a class. */
export const canAccess = (instructor: string, { owner }: Pick<AnyClass, 'owner'>): boolean =>
  instructor === ADMINISTRATOR || instructor === owner;

/** Returns the fields that make an instructor the owner of a new class. */
export const ownedBy = (instructor: string): Pick<AnyClass, 'owner'> =>
  instructor === ADMINISTRATOR ? {} : { owner: instructor };

type Guard = (request: FastifyRequest) => Promise<void>;

/** The access rule for each collection of routes, by the first segment of its path. */
function createGuards(accounts: InstructorAccounts, store: ClassStore): Readonly<Record<string, Guard>> {
  const ownerOnly =
    (code: string, find: (id: string) => Promise<AnyClass | null>): Guard =>
    async ({ instructor, params }) => {
      const { id } = params as { readonly id?: string };
      const found = id === undefined ? null : await find(id);
      if (found !== null && !canAccess(instructor, found)) throw new HttpError(404, code);
    };
  const ownsClass = ownerOnly('noClass', (id) => store.classBy('id', id));
  const classOwner: Guard = async (request) => {
    const isCreation = request.method === 'POST' && !request.routeOptions.url?.includes(':id');
    if (isCreation && !(await accounts.exists(request.instructor))) throw new HttpError(409, 'managedByLms');
    await ownsClass(request);
  };
  const seatOwner = ownerOnly('noSeat', async (id) => (await store.seatBy('id', id))?.class ?? null);
  const anyInstructor: Guard = async () => {};
  return {
    classes: classOwner,
    courses: classOwner,
    exams: classOwner,
    archives: classOwner,
    seats: seatOwner,
    candidates: seatOwner,
    async instructors({ instructor }) {
      if (instructor !== ADMINISTRATOR) throw new HttpError(403, 'notAdministrator');
    },
    account: anyInstructor,
    damage: anyInstructor,
    password: anyInstructor,
    addresses: anyInstructor,
    catalog: anyInstructor,
    proofs: anyInstructor,
    // Classes share levels, so this route searches only the instructor's own classes.
    levels: anyInstructor,
  };
}

/**
 * Admits only signed-in instructors to the routes that are added to `app` afterward, and only the owner to a
 * class or seat that a route names with `:id`. A route without an access rule fails at startup. There is no
 * rate limit, because tokens cannot be guessed.
 */
export function restrictToInstructors(app: FastifyInstance, accounts: InstructorAccounts, store: ClassStore) {
  const guards = createGuards(accounts, store);
  const guardOf = (url = ''): Guard => {
    const guard = guards[url.slice(INSTRUCTOR_PREFIX.length).split('/')[1] ?? ''];
    if (guard === undefined) throw new Error(`The route ${url} has no access rule`);
    return guard;
  };
  app.decorateRequest('instructor');
  app.addHook('onRoute', ({ url }) => void guardOf(url));
  app.addHook('onRequest', async (request) => {
    const instructor = await accounts.findSession(getBearerToken(request));
    if (instructor === null) throw new HttpError(403, 'notTrainer');
    request.instructor = instructor;
    await guardOf(request.routeOptions.url)(request);
  });
}
