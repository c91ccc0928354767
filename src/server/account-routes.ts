import type { FastifyInstance, FastifyRequest } from 'fastify';
import { passwordChangeSchema, passwordSchema } from '#classroom';
import { Guard } from './guard.ts';
import type { InstructorAccount } from './instructor-account.ts';
import { Refusal, read, tokenOf } from './requests.ts';

/** A hook that admits only a signed-in instructor. Tokens cannot be guessed, so an expired one is not rate limited. */
export const requireInstructor = (account: InstructorAccount) => async (request: FastifyRequest) => {
  if (!(await account.hasSession(tokenOf(request)))) throw new Refusal(403, 'notTrainer');
};

/** Sign-in, sign-out and password changes. */
export function addAccountRoutes(app: FastifyInstance, account: InstructorAccount): void {
  const guard = new Guard();
  const checkPassword = (request: FastifyRequest, password: string) =>
    guard.check(request, 'wrongPassword', () => account.hasPassword(password));

  app.post('/class/trainer', async (request) => {
    await checkPassword(request, read(passwordSchema, request.body).password);
    return { token: await account.startSession() };
  });

  app.delete('/class/trainer/session', async (request) => {
    await account.endSession(tokenOf(request));
    return {};
  });

  app.post('/class/trainer/password', { onRequest: requireInstructor(account) }, async (request) => {
    const { password, newPassword } = read(passwordChangeSchema, request.body);
    await checkPassword(request, password);
    await account.setPassword(newPassword);
    request.log.warn({ ip: request.ip }, 'The instructor password was changed');
    return { token: await account.startSession() };
  });
}
