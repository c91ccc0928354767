import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { type FastifyInstance, fastify } from 'fastify';
import { afterAll, beforeAll, describe, expect, expectTypeOf, it } from 'vitest';
import { z } from 'zod/mini';
import * as api from '#api';
import { clientMessageSchema } from '#classroom';
import { readonlyArray, trusted } from '#schema';
import { route } from '../../../src/api/route.ts';
import { addRoute } from '../../../src/server/http/add-route.ts';
import { startTestServer, type TestServer } from '../../support/class/test-server.ts';

type Endpoint = Pick<api.RouteDefinition<string, unknown, unknown, unknown>, 'method' | 'path'>;

describe('the class server', () => {
  const declared = Object.values(api).flatMap((group) => Object.values<Endpoint>(group));
  const registered: string[] = [];
  let server: TestServer;

  beforeAll(async () => {
    const collect = (message: unknown) =>
      void (message as { fastify: FastifyInstance }).fastify.addHook('onRoute', ({ method, url }) => {
        if (method !== 'HEAD' && url.startsWith('/class/')) registered.push(`${method} ${url}`);
      });
    const lti = { settings: { address: 'http://127.0.0.1/', platforms: [] }, loadLevel: () => null };
    subscribe('fastify.initialization', collect);
    server = await startTestServer({ lti }).finally(() => unsubscribe('fastify.initialization', collect));
  });

  afterAll(() => server.close());

  it('handles exactly the declared routes', () => {
    expect(registered.toSorted()).toEqual(declared.map(({ method, path }) => `${method} ${path}`).toSorted());
  });

  it('requires a token for every instructor route except signing out', async () => {
    const unguarded: string[] = [];
    for (const { method, path } of declared.filter((one) => one.path.startsWith('/class/trainer/'))) {
      const response = await server.app.inject({ method, url: path });
      if (response.json().code !== 'notTrainer') unguarded.push(path);
    }
    expect(unguarded).toEqual(['/class/trainer/session']);
  });

  it.each([
    ['/class/exam/news', 'noSeat'],
    ['/class/course/vote', 'noSeat'],
    ['/class/team/events', 'noSeat'],
    ['/class/lti/selection', 'launchExpired'],
    ['/class/seat/name', 'malformed'],
  ])('answers an invalid body without a token at %s with %s', async (url, code) => {
    expect((await server.app.inject({ method: 'POST', url, body: {} })).json()).toMatchObject({ code });
  });
});

describe('input from a client', () => {
  /** Whether a schema contains a custom check that accepts any value. */
  function isTrusting(part: unknown): boolean {
    if (part instanceof z.core.$ZodCustom) return z.safeParse(part, Symbol()).success;
    if (part instanceof z.core.$ZodType) return isTrusting({ ...part._zod.def, checks: null });
    return typeof part === 'object' && part !== null && Object.values(part).some(isTrusting);
  }

  it('is never trusted', () => {
    const routes = Object.values(api).flatMap((group) =>
      Object.values<api.RouteDefinition<string, unknown, unknown, unknown>>(group),
    );
    expect(routes.filter(({ body, query }) => isTrusting([body, query])).map(({ path }) => path)).toEqual([]);
    expect(isTrusting(clientMessageSchema)).toBe(false);
    expect(isTrusting(z.object({ rows: z.optional(readonlyArray(trusted<number>())) }))).toBe(true);
  });

  it('selects the whole log with a position that is not a whole number', () => {
    const { query } = api.deskRoutes.getLog;
    expect(query?.parse({ attempt: '2', seq: 'Infinity' })).toEqual({ attempt: 2, seq: 0 });
  });
});

describe('a declared route', () => {
  const rename = route('POST', '/class/items/:id', {
    body: z.object({ name: z.string(), reason: z.optional(z.string()) }),
    query: z.object({ live: z.optional(z.unknown()), note: z.optional(z.string()) }),
    response: z.object({
      n: z.number(),
      rows: z.optional(readonlyArray(z.object({ id: z.string(), isNew: z.optional(z.boolean()) }))),
    }),
  });
  const body = { name: 'Anna' };

  it('encodes its parameters, and omits flags that are not set', () => {
    expect(rename({ id: 'a/b', body, query: { live: true, note: 'x&y' } }).url).toBe(
      './class/items/a%2Fb?live&note=x%26y',
    );
    expect(rename({ id: 1, body, query: { live: false, note: undefined } }).url).toBe('./class/items/1');
  });

  it('sends stored data as it is, even if the schema does not describe it', async () => {
    const stored = '{"retired":true,"rows":null,"n":1}';
    const app = fastify();
    addRoute(app, rename, async (): Promise<{ n: number }> => JSON.parse(stored));
    expect((await app.inject({ method: 'POST', url: '/class/items/1', body })).body).toBe(stored);
  });

  it('makes the compiler check its callers', () => {
    expectTypeOf<keyof api.ResponseOf<typeof rename>>().toEqualTypeOf<'n' | 'rows'>();
    // @ts-expect-error The path has no such parameter.
    rename({ item: 1, body });
    // @ts-expect-error The body is required.
    rename({ id: 1 });
    // @ts-expect-error The body has no such field.
    rename({ id: 1, body: { name: '', why: '' } });
    // @ts-expect-error The query has no such field.
    rename({ id: 1, body, query: { isLive: true } });
  });

  it('makes the compiler check its handler', () => {
    addRoute(fastify(), rename, async ({ params, readBody }) => {
      expectTypeOf(params).toEqualTypeOf<{ readonly id: string }>();
      expectTypeOf(readBody()).toEqualTypeOf<{ name: string; reason?: string | undefined }>();
      return { n: 1, rows: [{ id: params.id, isNew: true }] };
    });
    // @ts-expect-error A required field was renamed.
    addRoute(fastify(), rename, async () => ({ count: 1 }));
    // @ts-expect-error An optional field was renamed.
    addRoute(fastify(), rename, async () => ({ n: 1, lines: [] }));
    // @ts-expect-error A nested optional field was renamed.
    addRoute(fastify(), rename, async ({ params }) => ({ n: 1, rows: [{ id: params.id, isFresh: true }] }));
  });
});
