import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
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
