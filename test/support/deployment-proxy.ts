import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

/** A proxy that serves the built game from a separate origin. */
export interface DeploymentProxy {
  readonly port: number;
  /** Simulates a deployment by renaming the hashed assets. The old names then return 404. */
  deploy(): void;
  close(): Promise<void>;
}

const HASHED = /-[\w-]{8}\.(?:js|css)\b/;
const isText = (type: string) => /javascript|css|html/.test(type);

/** Proxies the test server on a free loopback port. */
export async function startDeploymentProxy(baseUrl: string): Promise<DeploymentProxy> {
  let isRedeployed = false;
  const handleRequest = async (request: IncomingMessage, response: ServerResponse) => {
    const path = request.url ?? '/';
    if (isRedeployed && HASHED.test(path) && !path.includes('.next.'))
      return void response.writeHead(404).end();
    const upstream = await fetch(new URL(path.slice(1).replace('.next.', '.'), baseUrl));
    const type = upstream.headers.get('content-type') ?? '';
    const body = Buffer.from(await upstream.arrayBuffer());
    response.writeHead(upstream.status, { 'content-type': type, 'cache-control': 'no-cache' });
    response.end(isRedeployed && isText(type) ? renameAssets(body.toString('utf8')) : body);
  };
  const server = createServer((request, response) => {
    handleRequest(request, response).catch(() => response.writeHead(502).end());
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    port: (server.address() as AddressInfo).port,
    deploy() {
      isRedeployed = true;
    },
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

function renameAssets(text: string): string {
  return text.replaceAll(new RegExp(HASHED, 'g'), (name) => name.replace('.', '.next.'));
}
