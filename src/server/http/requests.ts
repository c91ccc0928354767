import type { FastifyReply, FastifyRequest } from 'fastify';
import { StorageError } from '../store/storage-error.ts';

/**
 * Rejects a request with an HTTP status and an error code. The client has a localized message for each code.
 */
export class HttpError extends Error {
  readonly status: number;
  readonly detail: string | number;

  constructor(status: number, code: string, detail: string | number = '') {
    super(code);
    this.status = status;
    this.detail = detail;
  }
}

export const getBearerToken = ({ headers }: FastifyRequest): string =>
  (headers.authorization ?? '').replace(/^Bearer /, '');

/**
 * Creates the handler that turns errors into responses. Internal errors are also logged and passed to
 * `report`.
 */
export function createErrorHandler(report?: (error: Error) => void) {
  return (error: Error & { readonly statusCode?: number }, request: FastifyRequest, reply: FastifyReply) => {
    if (error instanceof HttpError)
      return reply.code(error.status).send({ code: error.message, detail: error.detail });
    const status = error.statusCode ?? 500;
    if (status >= 500) {
      request.log.error({ err: error, req: request }, 'A request failed');
      report?.(error);
    }
    const code = error instanceof StorageError ? error.code : 'failed';
    return reply.code(status).send({ code: status === 413 ? 'tooLong' : code, detail: '' });
  };
}
