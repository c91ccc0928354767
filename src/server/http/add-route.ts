import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { z } from 'zod/mini';
import type { ParamName, RouteDefinition } from '#api';
import { HttpError } from './requests.ts';
import type { NoUndeclaredFields } from './undeclared-fields.ts';

type Params<Path extends string> = Readonly<Record<ParamName<Path>, string>>;

/** Input is validated when it is read, so that a handler can first reject an unknown seat or class. */
interface RouteContext<Path extends string, Body, Query> extends Pick<FastifyRequest, 'instructor'> {
  readonly request: FastifyRequest;
  readonly reply: FastifyReply;
  readonly params: Params<Path>;
  readBody(): z.output<Body>;
  readQuery(): z.output<Query>;
}

/** The server sends a file as a `Buffer`, and the browser receives it as a `Blob`. */
type Payload<Response> = Response extends Blob ? Buffer : Response;

/**
 * Registers the handler of a route that `#api` declares. Its result is type-checked, but never passed through the
 * response schema, which would reorder signed data and drop the fields of other releases.
 *
 * @param send replaces the default serialization
 */
export function addRoute<
  Path extends string,
  Body extends z.ZodMiniType,
  Query extends z.ZodMiniType,
  Response,
  const Result extends Payload<Response>,
>(
  app: FastifyInstance,
  { method, path, body, query, bodyLimit }: RouteDefinition<Path, Body, Query, Response>,
  handle: ((context: RouteContext<Path, Body, Query>) => Promise<Result>) &
    NoInfer<NoUndeclaredFields<Result, Payload<Response>>>,
  send?: (reply: FastifyReply, result: NoInfer<Result>) => FastifyReply,
): void {
  app.route({
    method,
    url: path,
    ...(bodyLimit !== undefined && { bodyLimit }),
    async handler(request, reply) {
      const result = await handle({
        request,
        reply,
        instructor: request.instructor,
        // The router has matched the path, so each of its parameters is present.
        params: request.params as Params<Path>,
        readBody: () => parseInput(body, request.body),
        readQuery: () => parseInput(query, request.query),
      });
      return send === undefined ? result : send(reply, result);
    },
  });
}

/** Throws a 400 error that names the first invalid field. */
function parseInput<Schema extends z.ZodMiniType>(
  schema: Schema | undefined,
  value: unknown,
): z.output<Schema> {
  if (schema === undefined) throw new Error('The route declares no schema for this input');
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new HttpError(400, 'malformed', `${issue?.path.map(String).join('.')}: ${issue?.message}`);
}
