import type { ApiCall } from '#api';
import { err, ok, type Result } from '#kernel';

/** A failed request. The code `noServer` means that the server is unreachable or is not a class server. */
export interface ApiError {
  readonly code: string;
  readonly detail: string | number;
  /** The reason for `noServer`, if the server reported one. */
  readonly cause?: 'diskFull';
}

interface RequestOptions {
  readonly token?: string;

  readonly timeoutMs?: number | undefined;
}

const DEFAULT_TIMEOUT_MS = 60_000;
/** The time allowed for uploading or downloading a large file. */
export const TRANSFER_TIMEOUT_MS = 10 * 60_000;
const CONTENT_TOO_LARGE = 413;
const INSUFFICIENT_STORAGE = 507;

/** Sends a request to the class server that served this page, and validates the response. Files are `Blob`s. */
export async function apiRequest<T>(
  { method, url, body, response: schema }: ApiCall<T>,
  {
    token = '',
    timeoutMs = body instanceof Blob ? TRANSFER_TIMEOUT_MS : DEFAULT_TIMEOUT_MS,
  }: RequestOptions = {},
): Promise<Result<T, ApiError>> {
  const headers = {
    ...(token === '' ? {} : { authorization: `Bearer ${token}` }),
    ...(body === undefined ? {} : { 'content-type': body instanceof Blob ? body.type : 'application/json' }),
  };
  try {
    const sent = body === undefined ? {} : { body: body instanceof Blob ? body : JSON.stringify(body) };
    const response = await fetch(url, {
      method,
      headers,
      signal: AbortSignal.timeout(timeoutMs),
      ...sent,
    });
    // The server or its database is temporarily unavailable, which callers treat as being offline.
    if (response.status === INSUFFICIENT_STORAGE)
      return err({ code: 'noServer', detail: '', cause: 'diskFull' });
    if (response.status > 500) return err({ code: 'noServer', detail: '' });
    // A reverse proxy can reject the request with a page of its own.
    if (response.status === CONTENT_TOO_LARGE) return err({ code: 'tooLong', detail: '' });
    const isFile = response.headers.get('content-type') === 'application/zip';
    const data = await (isFile ? response.blob() : response.json());
    if (!response.ok) return err(data);
    // The parsed copy is discarded, because it lacks unknown fields and has its keys in a different order.
    return schema?.safeParse(data).success === false ? err({ code: 'badResponse', detail: '' }) : ok(data);
  } catch {
    return err({ code: 'noServer', detail: '' });
  }
}
