import { vi } from 'vitest';
import { type AppServices, openServices } from '../../src/app/platform/services.ts';
import { createInMemoryStore } from '../../src/app/platform/store/key-value-store.ts';

/** Stubs the globals that an open game uses. Call `vi.unstubAllGlobals` afterward. */
export function stubBrowser(): void {
  vi.stubGlobal('location', { hash: '' });
  vi.stubGlobal(
    'document',
    Object.assign(new EventTarget(), {
      baseURI: 'http://127.0.0.1/',
      hidden: true,
      documentElement: { dataset: {} },
    }),
  );
  vi.stubGlobal('navigator', {});
  vi.stubGlobal('BroadcastChannel', undefined);
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('cancelAnimationFrame', () => {});
  vi.stubGlobal(
    'WebSocket',
    class {
      static readonly OPEN = 1;
      close() {}
    },
  );
}

/** Returns the services of a browser, by default with empty storage. */
export function openBrowser(storage = createInMemoryStore()): Promise<AppServices> {
  vi.stubGlobal('window', { clusterRoomKeeper: storage });
  return openServices();
}
