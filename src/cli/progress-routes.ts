import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { DISK_COPY_HEADER, DISK_COPY_PATH, type DiskCopyList, jsonLimits } from '#files';
import { createGameStaticHandler, createMarkedPageHandler } from './game-server.ts';
import { getAccountName, isCopyId, isRecordKey, ProgressFolder } from './progress-folder.ts';

const LOOPBACK_PEERS = ['127.0.0.1', '::1', '::ffff:127.0.0.1'];
const PROXY_HEADERS = ['forwarded', 'x-forwarded-for', 'x-forwarded-host', 'via'];

/** The Host check defeats DNS rebinding, in which another site's name resolves to this computer. */
function isFromThisComputer({ socket, headers }: IncomingMessage): boolean {
  const port = socket.localPort === 80 ? '' : `:${socket.localPort}`;
  return (
    LOOPBACK_PEERS.includes(socket.remoteAddress ?? '') &&
    [`127.0.0.1${port}`, `localhost${port}`].includes(headers.host ?? '') &&
    PROXY_HEADERS.every((name) => headers[name] === undefined)
  );
}

/** Another origin can add a header only after a CORS preflight, which this server never approves. */
function isFromOwnPage({ headers }: IncomingMessage): boolean {
  const { host, origin = `http://${host}`, 'sec-fetch-site': site = 'same-origin' } = headers;
  return headers[DISK_COPY_HEADER] !== undefined && origin === `http://${host}` && site === 'same-origin';
}

/** Serves the game, and keeps a copy of the progress of its pages on this computer. */
export function createSoloGameHandler(dataFolder: string): RequestListener {
  const account = getAccountName();
  const folder = new ProgressFolder(dataFolder, account);
  const serveMarkedGame = createMarkedPageHandler('disk-copy');
  const serveGame = createGameStaticHandler();
  return (request, response) => {
    const [, root, ...path] = (request.url ?? '').split('/');
    const isLocal = isFromThisComputer(request);
    if (root !== DISK_COPY_PATH) return (isLocal ? serveMarkedGame : serveGame)(request, response);
    if (!isLocal || !isFromOwnPage(request)) return send(response, [403]);
    answer(folder, account, request, path).then(
      (reply) => send(response, reply),
      ({ code = 'unknown' }: NodeJS.ErrnoException) => send(response, [500, JSON.stringify({ code })]),
    );
  };
}

type Reply = readonly [status: number, json?: string | Buffer];

function send(response: ServerResponse, [status, json]: Reply): void {
  response.writeHead(status, { 'Content-Type': 'application/json', 'Cache-Control': 'no-store' }).end(json);
}

async function answer(
  folder: ProgressFolder,
  account: string,
  request: IncomingMessage,
  [id, key, ...extra]: readonly string[],
): Promise<Reply> {
  const { method } = request;
  if (id === undefined && method === 'GET') {
    const list: DiskCopyList = { folder: folder.path, account, copies: await folder.list() };
    return [200, JSON.stringify(list)];
  }
  if (id === undefined || !isCopyId(id) || !isRecordKey(key ?? 'any') || extra.length > 0) return [404];
  if (method === 'DELETE') return folder.remove(id, key).then(() => [204]);
  if (key === undefined) return [405];
  if (method === 'GET') return folder.read(id, key).then((json) => (json === null ? [404] : [200, json]));
  if (method !== 'PUT') return [405];
  if (!(Number(request.headers['content-length']) <= jsonLimits.evidence.bytes)) return [413];
  const content = await buffer(request);
  if (!isJson(content)) return [400];
  return [(await folder.write(id, key, content)) ? 201 : 204];
}

function isJson(content: Buffer): boolean {
  try {
    JSON.parse(content.toString());
    return true;
  } catch {
    return false;
  }
}
