import { once } from 'node:events';
import { createServer, Server } from 'node:http';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { serveGame } from '../../../src/cli/game-server.ts';
import { requireFreeLocalPort } from '../../../src/cli/probe-server.ts';
import { findFreePort } from '../../support/free-port.ts';

afterEach(() => vi.restoreAllMocks());

async function startOtherProgram(page: string): Promise<number> {
  const port = await findFreePort();
  const other = createServer((_request, response) => response.end(page)).listen(port, '127.0.0.1');
  onTestFinished(() => void other.close());
  await once(other, 'listening');
  return port;
}

it.each([
  ['<title>Something else</title>', 'taken'],
  ['<title>Cluster Room</title>', 'alreadyRuns'],
])('the game does not share a port with %s, although Windows would allow it', async (page, expected) => {
  const port = await startOtherProgram(page);
  vi.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server) {
    this.emit('listening');
    return this;
  });
  expect(await serveGame(port, () => {})).toBe(expected);
});

it('the class server does not share its local requests, but can use the port on another address', async () => {
  const port = await startOtherProgram('');
  await expect(requireFreeLocalPort(port, '0.0.0.0')).rejects.toMatchObject({ code: 'EADDRINUSE' });
  await expect(requireFreeLocalPort(port, '127.0.0.2')).resolves.toBeUndefined();
  await expect(requireFreeLocalPort(await findFreePort(), '0.0.0.0')).resolves.toBeUndefined();
});
