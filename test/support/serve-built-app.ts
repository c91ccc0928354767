import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { type InlineConfig, type Plugin, type PreviewServer, preview } from 'vite';
import type { TestProject } from 'vitest/node';
import { findChromium } from './find-chromium.ts';
import { findFreePort } from './free-port.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** The URL of the built app, with a trailing slash. */
    readonly baseUrl: string;
  }
}

/**
 * Vitest global setup for the browser tests. Builds the game unless the last build is up to date, and serves
 * it on a free loopback port. Set `CLUSTER_ROOM_BASE_URL` to use a running server instead. If no browser is
 * installed, the run fails here, before its first test.
 */
export default async function serveBuiltApp(project: TestProject): Promise<() => Promise<void>> {
  findChromium();
  const running = process.env['CLUSTER_ROOM_BASE_URL'];
  if (running !== undefined && running !== '') {
    project.provide('baseUrl', running.endsWith('/') ? running : `${running}/`);
    return async () => {};
  }
  built.clusterRoom ??= buildForProduction();
  await built.clusterRoom;
  const server = await servePreview({ plugins: [serveCheaply] });
  project.provide('baseUrl', getPreviewUrl(server));
  return () => server.close();
}

/** Each browser test project reloads this module, so the shared build is cached globally. */
const built = globalThis as { clusterRoom?: Promise<void> };

/**
 * Builds in a child process, because the build changes `NODE_ENV`. The program is included because two test
 * files pack it, possibly at the same time.
 */
async function buildForProduction(): Promise<void> {
  const args = ['--import', 'tsx', 'scripts/build.ts', 'game', 'program'];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { maxBuffer: 1 << 26 });
  process.stderr.write(stdout + stderr);
}

/** Skips compression, and lets the browser cache assets as the game's own server does. */
const serveCheaply: Plugin = {
  name: 'serve-cheaply',
  configurePreviewServer({ middlewares }) {
    middlewares.use((request, response, next) => {
      delete request.headers['accept-encoding'];
      if (request.url?.startsWith('/assets/'))
        response.setHeader('Cache-Control', 'max-age=31536000, immutable');
      next();
    });
  },
};

/** Serves a build, by default the game's, on a free loopback port. */
export async function servePreview(config: InlineConfig = {}): Promise<PreviewServer> {
  const port = await findFreePort();
  return preview({ ...config, logLevel: 'warn', preview: { host: '127.0.0.1', port, strictPort: true } });
}

/** Returns a preview server's URL, with a trailing slash. */
export function getPreviewUrl(server: PreviewServer): string {
  const url = server.resolvedUrls?.local[0];
  if (url === undefined) throw new Error('The preview server has no address');
  return url;
}
