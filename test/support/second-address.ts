import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

/** A proxy that serves the built game from a separate origin. */
export interface SecondAddress {
  readonly port: number;
  /** Simulates a deployment by renaming the hashed assets. The old names then return 404. */
  deploy(): void;
  close(): Promise<void>;
}

const HASHED = /-[\w-]{8}\.(?:js|css)\b/;
const isText = (type: string) => /javascript|css|html/.test(type);

/** Proxies the test server on a free loopback port. */
export async function secondAddress(baseUrl: string): Promise<SecondAddress> {
  let isNext = false;
  const answer = async (request: IncomingMessage, response: ServerResponse) => {
    const asked = request.url ?? '/';
    if (isNext && HASHED.test(asked) && !asked.includes('.next.')) return void response.writeHead(404).end();
    const found = await fetch(new URL(asked.slice(1).replace('.next.', '.'), baseUrl));
    const type = found.headers.get('content-type') ?? '';
    const body = Buffer.from(await found.arrayBuffer());
    response.writeHead(found.status, { 'content-type': type, 'cache-control': 'no-cache' });
    response.end(isNext && isText(type) ? renamed(body.toString('utf8')) : body);
  };
  const server = createServer((request, response) => {
    answer(request, response).catch(() => response.writeHead(502).end());
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    port: (server.address() as AddressInfo).port,
    deploy() {
      isNext = true;
    },
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

function renamed(text: string): string {
  return text.replaceAll(new RegExp(HASHED, 'g'), (name) => name.replace('.', '.next.'));
}
