/** Creates an idempotency key. `randomUUID` is not used because it is unavailable over plain HTTP. */
export const createRequestId = (): string =>
  [...crypto.getRandomValues(new Uint32Array(4))].map((part) => part.toString(36)).join('');
