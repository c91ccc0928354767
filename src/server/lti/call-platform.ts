const TIMEOUT_MS = 10_000;
/** The maximum size of a platform's response. Key sets and tokens are much smaller. */
const MAX_RESPONSE_BYTES = 256_000;

/** Sends a request to a platform, with a timeout and a response size limit. Redirects are not followed. */
export async function callPlatform(address: string, request: RequestInit): Promise<Response> {
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const response = await fetch(address, { ...request, redirect: 'manual', signal });
  const parts: Uint8Array[] = [];
  let length = 0;
  const reader = response.body?.getReader();
  for (;;) {
    const { value } = (await reader?.read()) ?? {};
    if (value === undefined) break;
    length += value.length;
    if (length > MAX_RESPONSE_BYTES) {
      await reader?.cancel();
      throw new Error(`The response from ${address} is too long`);
    }
    parts.push(value);
  }
  return new Response(length === 0 ? null : Buffer.concat(parts), {
    status: response.status,
    statusText: response.statusText,
  });
}

/** Formats a response's status and error text as one line for the log, with `credential` redacted. */
export async function describeResponse(response: Response, credential: string): Promise<string> {
  const raw = await response.text();
  const body = credential === '' ? raw : raw.replaceAll(credential, '[redacted]');
  // Moodle explains errors in the status line, or in an error page that is mostly navigation.
  const explanation = /class="errormessage">([^<]*)/.exec(body)?.[1] ?? body.replace(/<[^<>]*>/g, ' ');
  const text = `HTTP ${response.status} ${response.statusText.slice(0, 80)} ${explanation}`;
  return text
    .replace(/[\s\p{C}]+/gu, ' ')
    .trim()
    .slice(0, 300);
}

/** Returns an error's message and its cause, because `fetch` reports all network errors as "fetch failed". */
export function describeError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.cause instanceof Error ? `${error.message} (${error.cause.message})` : error.message;
}
