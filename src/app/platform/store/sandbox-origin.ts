import type { KeyValueStore } from './key-value-store.ts';

const KEY = 'sandbox-origin';

/** Stores the address of the challenge from which a design was opened in the sandbox. */
export const storeSandboxOrigin = (storage: KeyValueStore, href: string): Promise<void> =>
  storage.write(KEY, href);

export async function readSandboxOrigin(storage: KeyValueStore): Promise<string | null> {
  const href = await storage.read(KEY);
  return typeof href === 'string' && href.startsWith('#/') ? href : null;
}
