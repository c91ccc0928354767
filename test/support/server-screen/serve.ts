import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { TestProject } from 'vitest/node';
import { getPreviewUrl, servePreview } from '../serve-built-app.ts';

declare module 'vitest' {
  interface ProvidedContext {
    readonly serverScreenUrl: string;
  }
}

const configFile = fileURLToPath(new URL('vite.config.ts', import.meta.url));

/** Vitest global setup. Builds the server screen page and serves it on a free loopback port. */
export default async function serveServerScreen(project: TestProject): Promise<() => Promise<void>> {
  const args = ['node_modules/vite/bin/vite.js', 'build', '--config', configFile];
  await promisify(execFile)(process.execPath, args, { env: { ...process.env, NODE_ENV: 'production' } });
  const server = await servePreview({ configFile });
  project.provide('serverScreenUrl', getPreviewUrl(server));
  return () => server.close();
}
