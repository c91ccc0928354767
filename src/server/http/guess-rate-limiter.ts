import type { FastifyRequest } from 'fastify';
import { FailedAttemptCounter } from './failed-attempt-counter.ts';
import { HttpError } from './requests.ts';

const MAX_FAILURES_PER_MINUTE = 20;

/**
 * Limits wrong guesses at one kind of secret, by client address. Each kind has its own limiter, so that
 * mistyped PINs cannot lock out the instructor. Successful requests do not count, because a class often
 * shares one address.
 */
export class GuessRateLimiter {
  private readonly failures = new FailedAttemptCounter(MAX_FAILURES_PER_MINUTE);

  /**
   * Runs `guess` and returns its result. Null or false counts as a failure and throws a 403 error with
   * `code`. A blocked address gets a 429 error.
   */
  async check<T>(request: FastifyRequest, code: string, guess: () => Promise<T | null | false>): Promise<T> {
    this.enforceLimit(request);
    const result = await guess();
    // Concurrent guesses may have reached the limit in the meantime.
    this.enforceLimit(request);
    if (result !== null && result !== false) return result;
    const { ip, headers, socket } = request;
    this.failures.add(ip);
    if (this.failures.retryAfterSeconds(ip) > 0) {
      const isUntrustedProxy = headers['x-forwarded-for'] !== undefined && ip === socket.remoteAddress;
      const hint = isUntrustedProxy
        ? ' If it is your reverse proxy, start the server with --trust-proxy.'
        : '';
      request.log.warn(
        { ip, code },
        `An address is blocked for up to a minute after repeated failures.${hint}`,
      );
    }
    throw new HttpError(403, code);
  }

  private enforceLimit({ ip }: FastifyRequest): void {
    const waitSeconds = this.failures.retryAfterSeconds(ip);
    if (waitSeconds > 0) throw new HttpError(429, 'tooManyTries', waitSeconds);
  }
}
