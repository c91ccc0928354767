import type { FastifyInstance } from 'fastify';
import {
  ADMINISTRATOR_NAME,
  instructorSignInSchema,
  newInstructorSchema,
  passwordChangeSchema,
} from '#classroom';
import type { GuessRateLimiter } from '../guess-rate-limiter.ts';
import { type ById, getBearerToken, HttpError, parseRequest } from '../requests.ts';
import { INSTRUCTOR_PREFIX } from './access-control.ts';
import { ADMINISTRATOR, type InstructorAccounts, type InstructorRecord } from './instructor-accounts.ts';

/** Adds the routes for signing in and out, which need no session. */
export function addSignInRoutes(
  app: FastifyInstance,
  accounts: InstructorAccounts,
  guesses: GuessRateLimiter,
) {
  app.post(INSTRUCTOR_PREFIX, async (request) => {
    const { name, password } = parseRequest(instructorSignInSchema, request.body);
    const id = await accounts.findId(name);
    const found = await guesses.check(
      request,
      'wrongPassword',
      async () => (await accounts.verifyPassword(id, password)) && id,
    );
    return { token: await accounts.startSession(found) };
  });

  app.delete(`${INSTRUCTOR_PREFIX}/session`, async (request) => {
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

  app.get('/account', async ({ instructor }) => {
    if (instructor === ADMINISTRATOR) return { role: 'administrator', name: ADMINISTRATOR_NAME };
    const found = await find(instructor);
    return found === undefined ? { role: 'lms', name: '' } : { role: 'instructor', name: found.name };
  });

  app.post('/password', async (request) => {
    const { password, newPassword } = parseRequest(passwordChangeSchema, request.body);
    await guesses.check(request, 'wrongPassword', () =>
      accounts.verifyPassword(request.instructor, password),
    );
    await accounts.setPassword(request.instructor, newPassword);
    request.log.warn({ ip: request.ip }, 'The instructor password was changed');
    return { token: await accounts.startSession(request.instructor) };
  });

  app.get('/instructors', async () => ({ instructors: await accounts.list() }));

  app.post('/instructors', async ({ body }) => {
    const added = await accounts.add(parseRequest(newInstructorSchema, body).name);
    if (added === null) throw new HttpError(409, 'userNameTaken');
    return added;
  });

  app.post<ById>('/instructors/:id/password', async ({ params }) => ({
    ...(await get(params.id)),
    password: await accounts.setPassword(params.id),
  }));

  app.delete<ById>('/instructors/:id', async ({ params }) => {
    await accounts.remove((await get(params.id)).id);
    return {};
  });
}
