import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import sirv from 'sirv';

/** A plain web server on a free loopback port. */
export interface StaticSite {
  /** Includes a trailing slash. */
  readonly url: string;
  close(): Promise<void>;
}

/** Serves a folder under a URL path and adds `headers` to each file response. */
export async function serveFolder(
  folder: string,
  path: string,
  headers: Readonly<Record<string, string>> = {},
): Promise<StaticSite> {
  const serve = sirv(folder, {
    dev: true,
    setHeaders: (response) => {
      for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
    },
  });
  const base = encodeURI(path);
  const server = createServer((request, response) => {
    if (request.url?.startsWith(base) === true) {
      request.url = request.url.slice(base.length - 1);
      serve(request, response);
    } else response.writeHead(404).end();
  });
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  const { port } = server.address() as AddressInfo;
  return {
    url: `http://127.0.0.1:${port}${base}`,
    close: () =>
      new Promise((done) => {
        server.close(() => done());
        server.closeAllConnections();
      }),
  };
}
