import type { FastifyReply, FastifyRequest } from 'fastify';
import type { z } from 'zod/mini';

/** An answer that says why not: the page has the words for each code. */
export class Refusal extends Error {
  readonly status: number;
  readonly detail: string | number;

  constructor(status: number, code: string, detail: string | number = '') {
    super(code);
    this.status = status;
    this.detail = detail;
  }
}

/** Reads what somebody has sent, or refuses it with the place in it. */
export function read<T>(schema: z.ZodMiniType<T>, value: unknown): T {
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new Refusal(400, 'malformed', `${issue?.path.map(String).join('.')}: ${issue?.message}`);
}

export const tokenOf = ({ headers }: FastifyRequest): string =>
  (headers.authorization ?? '').replace(/^Bearer /, '');

/** Answers what went wrong; what is the server's own fault is reported to whoever runs it. */
export function answerProblem(report?: (error: Error) => void) {
  return (error: Error & { readonly statusCode?: number }, request: FastifyRequest, reply: FastifyReply) => {
    if (error instanceof Refusal)
      return reply.code(error.status).send({ code: error.message, detail: error.detail });
    const status = error.statusCode ?? 500;
    if (status >= 500) {
      request.log.error({ err: error, req: request }, 'A request failed');
      report?.(error);
    }
    return reply.code(status).send({ code: status === 413 ? 'tooLong' : 'failed', detail: '' });
  };
}
