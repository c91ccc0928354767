import { execFile } from 'node:child_process';
import { createServer } from 'node:net';
import { type Plugin, type PreviewServer, preview } from 'vite';
import type { TestProject } from 'vitest/node';
import { findChromium, hasBrowser } from './find-chromium.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** The URL of the built app, with a trailing slash. */
    readonly baseUrl: string;
  }
}

/**
 * Vitest global setup for the browser tests. Builds the game unless the last build is up to date, and serves
 * it on a free loopback port. Set `CLUSTER_ROOM_BASE_URL` to use a running server instead. If no browser is
 * installed, the smoke test is skipped and other browser projects fail here, before their first test.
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
  const build = built.clusterRoom;
  // The Node.js tests need no build, so `npm test` starts them without waiting for it.
  const failure = project.name === 'smoke' ? null : await build;
  if (failure !== null) throw new Error(failure);
  const server = await servePreview([holdRequestsUntil(build)]);
  project.provide('baseUrl', getPreviewUrl(server));
  return async () => {
    await build;
    await server.close();
  };
}

/** Resolves to the output of a failed build, or to null if the build succeeds. */
type Build = Promise<string | null>;

/** Each browser test project reloads this module, so the shared build is cached globally. */
const built = globalThis as { clusterRoom?: Build };

/** Builds in a child process, because the test runner's process must keep serving modules to its workers. */
function buildForProduction(): Build {
  const args = ['--max-semi-space-size=64', '--import', 'tsx', 'scripts/build.ts'];
  return new Promise((resolve) => {
    execFile(process.execPath, args, { maxBuffer: 1 << 26 }, (error, stdout, stderr) => {
      if (error === null) process.stderr.write(stdout + stderr);
      resolve(error === null ? null : `The build failed. ${error.message}${stdout}`);
    });
  });
}

/** Delays every response until the build ends. After a failed build, responds with the build output. */
function holdRequestsUntil(build: Build): Plugin {
  return {
    name: 'hold-requests-until-built',
    configurePreviewServer({ middlewares }) {
      middlewares.use(async (request, response, next) => {
        // Compressing every file for every page would waste CPU time.
        delete request.headers['accept-encoding'];
        const failure = await build;
        if (failure === null) next();
        else response.writeHead(500).end(failure);
      });
    },
  };
}

/** Serves `dist` on a free loopback port. */
export async function servePreview(plugins: Plugin[] = []): Promise<PreviewServer> {
  const port = await findFreePort();
  return preview({ logLevel: 'warn', plugins, preview: { host: '127.0.0.1', port, strictPort: true } });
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
