import type { z } from 'zod/mini';
import { formatUrl, type UrlValues } from './format-url.ts';

type Method = 'GET' | 'POST' | 'DELETE';

/** The names of a path's parameters, such as `'id' | 'n'` for `/classes/:id/history/:n`. */
export type ParamName<Path extends string> = Path extends `${infer Head}/${infer Tail}`
  ? ParamName<Head> | ParamName<Tail>
  : Path extends `:${infer Name}`
    ? Name
    : never;

interface RouteOptions<Body, Query, Response> {
  readonly body?: Body;
  readonly query?: Query;
  /** A route without this schema responds with an empty object. */
  readonly response?: z.ZodMiniType<Response>;
  /** The maximum size of the body in bytes, if it differs from the server's default. */
  readonly bodyLimit?: number;
}

/** The description from which the server registers a route. */
export interface RouteDefinition<Path, Body, Query, Response> extends RouteOptions<Body, Query, Response> {
  readonly method: Method;
  readonly path: Path;
}

/** A request that a client can send, with the schema of its response. */
export interface ApiCall<Response = unknown> {
  readonly method: Method;
  /** The path and query, relative to the server's address. */
  readonly url: string;
  readonly body: unknown;
  readonly response: z.ZodMiniType<Response> | undefined;
}

export type ResponseOf<Route> = Route extends (input: never) => ApiCall<infer Response> ? Response : never;

type DeepReadonly<T> = T extends string | number
  ? T
  : T extends object
    ? { readonly [Key in keyof T]: DeepReadonly<T[Key]> }
    : T;

type CallInput<Path extends string, Body, Query> = Readonly<Record<ParamName<Path>, string | number>> &
  ([Body] extends [never] ? unknown : { readonly body: DeepReadonly<z.input<Body>> }) &
  ([Query] extends [never] ? unknown : { readonly query?: z.input<Query> });

type CallArguments<Input> = keyof Input extends never ? [] : [input: Input];

/**
 * Declares a route. The server passes the result to `addRoute`. A client calls it with the path's parameters, a
 * `body` and a `query`, and sends the `ApiCall` that it returns.
 */
export function route<
  Path extends `/class/${string}`,
  Body extends z.ZodMiniType = never,
  Query extends z.ZodMiniType = never,
  Response = Record<string, never>,
>(
  method: Method,
  path: Path,
  options?: RouteOptions<Body, Query, Response>,
): RouteDefinition<Path, Body, Query, Response> &
  ((...input: CallArguments<CallInput<Path, Body, Query>>) => ApiCall<Response>);
export function route(
  method: Method,
  path: string,
  options: RouteOptions<unknown, unknown, unknown> = {},
): unknown {
  const createCall = ({ body, query, ...params }: { body?: unknown; query?: UrlValues } = {}): ApiCall => ({
    method,
    url: `.${formatUrl(path, params, query)}`,
    body: method === 'POST' ? (body ?? {}) : undefined,
    response: options.response,
  });
  return Object.assign(createCall, { method, path, ...options });
}
