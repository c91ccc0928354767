import { existsSync, readFileSync } from 'node:fs';
import {
  createServer,
  type IncomingMessage,
  type RequestListener,
  type Server,
  type ServerResponse,
} from 'node:http';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import sirv from 'sirv';
import { isLocalPortInUse, probeServer } from './probe-server.ts';

/** The build output folder. The relative path is the same from the sources and from the packaged program. */
export const DIST_FOLDER = resolve(dirname(fileURLToPath(import.meta.url)), '../../dist');
const PAGE_FILE = join(DIST_FOLDER, 'index.html');
/** The Content-Security-Policy header: the strictest policy that the game supports. */
const CONTENT_SECURITY_POLICY = "default-src 'self'; img-src 'self' data:";
/** The headers of a page that the server generates. */
export const PAGE_HEADERS = {
  'Content-Security-Policy': CONTENT_SECURITY_POLICY,
  'Cache-Control': 'no-cache',
  'Content-Type': 'text/html;charset=utf-8',
};
/** Accept local connections only. */
const HOST = '127.0.0.1';
/** The page title, which shows that a port is in use by any release of this game. */
const TITLE = '<title>Cluster Room</title>';
const TIMEOUT_MS = 3000;

/** The reason why the server did not start. */
export type ListenFailure = 'alreadyRuns' | 'taken' | 'forbidden';

/** Returns the game's URL for a port. Browsers store progress separately for each port. */
export const localGameUrl = (port: number): string => `http://${HOST}:${port}/`;

/** Returns a request handler that serves the built game. */
export function createGameStaticHandler() {
  return sirv(DIST_FOLDER, {
    // Read the folder on every request, so that a new build is served immediately.
    dev: true,
    setHeaders: (response, path) => {
      response.setHeader('Content-Security-Policy', CONTENT_SECURITY_POLICY);
      // Asset file names contain a content hash.
      const isImmutable = path.startsWith('/assets/');
      response.setHeader('Cache-Control', isImmutable ? 'max-age=31536000, immutable' : 'no-cache');
    },
  });
}

/** Like `createGameStaticHandler`, but marks the page so that it shows the links for joining a class. */
export const createClassroomStaticHandler = () => createMarkedPageHandler('class');

/** Adds a `data-` attribute to the page, which tells it what this server offers. */
export function createMarkedPageHandler(mark: 'class' | 'disk-copy') {
  const serveFile = createGameStaticHandler();
  return (request: IncomingMessage, response: ServerResponse): void => {
    if (!/^\/(?:index\.html)?(?:\?|$)/.test(request.url ?? '') || !existsSync(PAGE_FILE)) {
      serveFile(request, response);
      return;
    }
    const page = readFileSync(PAGE_FILE, 'utf8').replace('<html', `<html data-${mark}=""`);
    response.writeHead(200, PAGE_HEADERS).end(page);
  };
}

/**
 * Serves the game on localhost, or returns why it cannot. It never falls back to another port, where
 * the player's progress would appear to be lost.
 */
export async function serveGame(port: number, handler: RequestListener): Promise<Server | ListenFailure> {
  if (await isLocalPortInUse(port)) return (await isGameRunning(port)) ? 'alreadyRuns' : 'taken';
  const server = createServer(handler);
  return new Promise((done, failed) => {
    server.once('listening', () => done(server));
    server.once('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EACCES') done('forbidden');
      else if (error.code !== 'EADDRINUSE') failed(error);
      else isGameRunning(port).then((isRunning) => done(isRunning ? 'alreadyRuns' : 'taken'), failed);
    });
    server.listen(port, HOST);
  });
}

async function isGameRunning(port: number): Promise<boolean> {
  const page = await probeServer(localGameUrl(port), AbortSignal.timeout(TIMEOUT_MS));
  return page?.body.includes(TITLE) === true;
}
