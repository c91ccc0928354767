import type { FastifyInstance } from 'fastify';
import { accountRoutes, type InstructorRecord, publicRoutes } from '#api';
import { ADMINISTRATOR_NAME } from '#classroom';
import { addRoute } from '../http/add-route.ts';
import type { GuessRateLimiter } from '../http/guess-rate-limiter.ts';
import { getBearerToken, HttpError } from '../http/requests.ts';
import { ADMINISTRATOR, type InstructorAccounts } from './instructor-accounts.ts';

/** Adds the routes for signing in and out, which need no session. */
export function addSignInRoutes(
  app: FastifyInstance,
  accounts: InstructorAccounts,
  guesses: GuessRateLimiter,
) {
  addRoute(app, publicRoutes.signIn, async ({ request, readBody }) => {
    const { name, password } = readBody();
    const id = await accounts.findId(name);
    const found = await guesses.check(
      request,
      'wrongPassword',
      async () => (await accounts.verifyPassword(id, password)) && id,
    );
    return { token: await accounts.startSession(found) };
  });

  addRoute(app, accountRoutes.signOut, async ({ request }) => {
    await accounts.endSession(getBearerToken(request));
    return {};
  });
}

/** Adds the routes for an instructor's own account, and the administrator's routes for all accounts. */
export function addAccountRoutes(
  app: FastifyInstance,
  accounts: InstructorAccounts,
  guesses: GuessRateLimiter,
) {
  const find = async (id: string) => (await accounts.list()).find((one) => one.id === id);
  const get = async (id: string): Promise<InstructorRecord> => {
    const found = await find(id);
    if (found === undefined) throw new HttpError(404, 'noInstructor');
    return found;
  };

  addRoute(app, accountRoutes.getOwn, async ({ instructor }) => {
    if (instructor === ADMINISTRATOR) return { role: 'administrator', name: ADMINISTRATOR_NAME };
    const found = await find(instructor);
    return found === undefined ? { role: 'lms', name: '' } : { role: 'instructor', name: found.name };
  });

  addRoute(app, accountRoutes.changePassword, async ({ request, instructor, readBody }) => {
    const { password, newPassword } = readBody();
    await guesses.check(request, 'wrongPassword', () => accounts.verifyPassword(instructor, password));
    await accounts.setPassword(instructor, newPassword);
    request.log.warn({ ip: request.ip }, 'The instructor password was changed');
    return { token: await accounts.startSession(instructor) };
  });

  addRoute(app, accountRoutes.list, async () => ({ instructors: await accounts.list() }));

  addRoute(app, accountRoutes.create, async ({ readBody }) => {
    const added = await accounts.add(readBody().name);
    if (added === null) throw new HttpError(409, 'userNameTaken');
    return added;
  });

  addRoute(app, accountRoutes.resetPassword, async ({ params }) => ({
    ...(await get(params.id)),
    password: await accounts.setPassword(params.id),
  }));

  addRoute(app, accountRoutes.remove, async ({ params }) => {
    await accounts.remove((await get(params.id)).id);
    return {};
  });
}
