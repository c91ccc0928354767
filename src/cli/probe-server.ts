import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';

/**
 * Requests a page from a server on this computer. Returns null if none answers in time. It avoids `fetch`, which
 * cannot connect under Wine.
 */
export async function probeServer(url: string, signal: AbortSignal) {
  try {
    const [response] = (await once(get(url, { signal, agent: false }), 'response')) as [IncomingMessage];
    return { status: response.statusCode, body: await text(response) };
  } catch {
    return null;
  }
}

/** A listening program accepts immediately, but some versions of Windows take seconds to refuse. */
const CONNECT_TIMEOUT_MS = 500;

/**
 * Whether a program already accepts local connections on a port. Listening does not reveal that on Windows, where
 * one program can bind 127.0.0.1 while another has bound all addresses, and then receives its local requests.
 */
export async function isLocalPortInUse(port: number): Promise<boolean> {
  const socket = connect(port, '127.0.0.1');
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(CONNECT_TIMEOUT_MS) });
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}

/** Fails as `listen` does on other systems, if a server on `host` would share its local requests. */
export async function requireFreeLocalPort(port: number, host: string): Promise<void> {
  if (['0.0.0.0', '127.0.0.1'].includes(host) && (await isLocalPortInUse(port)))
    throw Object.assign(new Error(`Port ${port} is in use`), { code: 'EADDRINUSE' });
}
