import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { candidateRoutes, publicRoutes } from '#api';
import { apiRequest } from '../../../src/app/platform/api/api-request.ts';

it.each<[string, RequestListener, number]>([
  ['never responds', () => {}, 50],
  ['stalls in the middle of a response', (_, response) => response.write('{'), 50],
  ['has lost its database', (_, response) => response.writeHead(503).end('{"code":"failed"}'), 30_000],
])('a server that %s counts as offline, so that the caller retries', async (_, listener, timeoutMs) => {
  const server = createServer(listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const base = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const realFetch = fetch;
  vi.stubGlobal('fetch', (path: string, init: RequestInit) => realFetch(new URL(path, base), init));
  onTestFinished(() => {
    vi.unstubAllGlobals();
    server.close().closeAllConnections();
  });
  expect(
    await apiRequest(candidateRoutes.sync({ body: { from: 0, acts: [], rooms: {} } }), { timeoutMs }),
  ).toMatchObject({
    error: { code: 'noServer' },
  });
});

it.each([
  [
    'keeps the unknown fields and key order of a valid response',
    { z: 1, key: 'k' },
    { ok: true, value: { z: 1, key: 'k' } },
  ],
  ['rejects an invalid response', { key: 1 }, { ok: false, error: { code: 'badResponse', detail: '' } }],
])('the client %s', async (_, sent, expected) => {
  vi.stubGlobal('fetch', async () => Response.json(sent));
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(JSON.stringify(await apiRequest(publicRoutes.getSigningKey()))).toBe(JSON.stringify(expected));
});
