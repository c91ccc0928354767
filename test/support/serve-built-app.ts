import { createServer } from 'node:net';
import { build, type PreviewServer, preview } from 'vite';
import type { TestProject } from 'vitest/node';
import { findChromium, hasBrowser } from './find-chromium.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** The URL of the built app, with a trailing slash. */
    readonly baseUrl: string;
  }
}

/**
 * Vitest global setup for the browser tests. Creates a production build and serves it on a free loopback
 * port. Set `CLUSTER_ROOM_BASE_URL` to use a running server instead. If no browser is installed, the smoke
 * test is skipped and other browser projects fail here, before their first test.
 */
export default async function serveBuiltApp(project: TestProject): Promise<() => Promise<void>> {
  if (project.name === 'smoke' && !hasBrowser()) return async () => {};
  findChromium();
  const running = process.env['CLUSTER_ROOM_BASE_URL'];
  if (running !== undefined && running !== '') {
    project.provide('baseUrl', running.endsWith('/') ? running : `${running}/`);
    return async () => {};
  }
  built.clusterRoom ??= buildForProduction();
  await built.clusterRoom;
  const server = await servePreview();
  project.provide('baseUrl', getPreviewUrl(server));
  return () => server.close();
}

/** Each browser test project reloads this module, so the shared build is cached globally. */
const built = globalThis as { clusterRoom?: Promise<void> };

/** Overrides the test runner's NODE_ENV, which would select React's development build. */
async function buildForProduction(): Promise<void> {
  const before = process.env['NODE_ENV'];
  process.env['NODE_ENV'] = 'production';
  try {
    await build({ logLevel: 'warn' });
  } finally {
    process.env['NODE_ENV'] = before;
  }
}

/** Serves `dist` on a free loopback port. */
export async function servePreview(): Promise<PreviewServer> {
  const port = await findFreePort();
  return preview({ logLevel: 'warn', preview: { host: '127.0.0.1', port, strictPort: true } });
}

/** Returns a preview server's URL, with a trailing slash. */
export function getPreviewUrl(server: PreviewServer): string {
  const url = server.resolvedUrls?.local[0];
  if (url === undefined) throw new Error('The preview server has no address');
  return url;
}

/** Finds an unused loopback port. */
export function findFreePort(): Promise<number> {
  return new Promise((resolve, reject) => {
    const probe = createServer();
    probe.once('error', reject);
    probe.listen(0, '127.0.0.1', () => {
      const address = probe.address();
      probe.close(() => {
        if (address === null || typeof address === 'string') reject(new Error('No free port'));
        else resolve(address.port);
      });
    });
  });
}
