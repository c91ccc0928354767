import type { FastifyInstance, FastifyRequest } from 'fastify';
import { instructorSignInSchema, passwordChangeSchema } from '#classroom';
import { GuessRateLimiter } from './guess-rate-limiter.ts';
import type { InstructorAccount } from './instructor-account.ts';
import { getBearerToken, HttpError, parseRequest } from './requests.ts';

/** Creates a hook that admits only a signed-in instructor. It has no rate limit: tokens cannot be guessed. */
export const createInstructorAuthHook = (account: InstructorAccount) => async (request: FastifyRequest) => {
  if (!(await account.hasSession(getBearerToken(request)))) throw new HttpError(403, 'notTrainer');
};

/** Adds the instructor's routes for signing in, signing out and changing the password. */
export function addAccountRoutes(app: FastifyInstance, account: InstructorAccount): void {
  const limiter = new GuessRateLimiter();
  const checkPassword = (request: FastifyRequest, password: string) =>
    limiter.check(request, 'wrongPassword', () => account.verifyPassword(password));

  app.post('/class/trainer', async (request) => {
    await checkPassword(request, parseRequest(instructorSignInSchema, request.body).password);
    return { token: await account.startSession() };
  });

  app.delete('/class/trainer/session', async (request) => {
    await account.endSession(getBearerToken(request));
    return {};
  });

  app.post('/class/trainer/password', { onRequest: createInstructorAuthHook(account) }, async (request) => {
    const { password, newPassword } = parseRequest(passwordChangeSchema, request.body);
    await checkPassword(request, password);
    await account.setPassword(newPassword);
    request.log.warn({ ip: request.ip }, 'The instructor password was changed');
    return { token: await account.startSession() };
  });
}
