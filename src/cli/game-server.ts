import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import sirv from 'sirv';

/** The build output folder. The relative path is the same from the sources and from the packaged program. */
export const BUILT_GAME = resolve(dirname(fileURLToPath(import.meta.url)), '../../dist');
/** The strictest policy that the game supports. */
const POLICY = "default-src 'self'";
/** Accept local connections only. */
const HOST = '127.0.0.1';
/** Identifies a running instance of any release. */
const TITLE = '<title>Cluster Room</title>';
const PATIENCE_MS = 3000;

/** The reason why the server did not start. */
export type NoServer = 'alreadyRuns' | 'taken' | 'forbidden';

/** Returns the game's URL for a port. Browsers store progress separately for each port. */
export const addressOf = (port: number): string => `http://${HOST}:${port}/`;

/** Returns a request handler that serves the built game. */
export function gameFiles() {
  return sirv(BUILT_GAME, {
    // Read the folder on every request, so that a new build is served immediately.
    dev: true,
    setHeaders: (response, path) => {
      response.setHeader('Content-Security-Policy', POLICY);
      // Asset file names contain a content hash.
      const isLasting = path.startsWith('/assets/');
      response.setHeader('Cache-Control', isLasting ? 'max-age=31536000, immutable' : 'no-cache');
    },
  });
}

/** Like `createGameFileHandler`, but marks the page so that it shows the links for joining a class. */
export function classFiles() {
  const serveFile = gameFiles();
  return (request: IncomingMessage, response: ServerResponse): void => {
    if (!/^\/(?:index\.html)?(?:\?|$)/.test(request.url ?? '')) {
      serveFile(request, response);
      return;
    }
    const page = readFileSync(join(BUILT_GAME, 'index.html'), 'utf8').replace('<html', '<html data-class=""');
    const headers = { 'Content-Security-Policy': POLICY, 'Cache-Control': 'no-cache' };
    response.writeHead(200, { ...headers, 'Content-Type': 'text/html;charset=utf-8' }).end(page);
  };
}

/**
 * Serves the built game. Never falls back to another port, where the player's progress would appear to be
 * lost.
 */
export async function serveGame(port: number): Promise<Server | NoServer> {
  const server = createServer(gameFiles());
  return new Promise((done, failed) => {
    server.once('listening', () => done(server));
    server.once('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EACCES') done('forbidden');
      else if (error.code !== 'EADDRINUSE') failed(error);
      else isGame(port).then((itself) => done(itself ? 'alreadyRuns' : 'taken'), failed);
    });
    server.listen(port, HOST);
  });
}

async function isGame(port: number): Promise<boolean> {
  try {
    const response = await fetch(addressOf(port), { signal: AbortSignal.timeout(PATIENCE_MS) });
    return (await response.text()).includes(TITLE);
  } catch {
    return false;
  }
}
