import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import { contentPlugin } from '../../../scripts/vite/content-plugin.ts';
import { translationsPlugin } from '../../../scripts/vite/translations-plugin.ts';

const here = fileURLToPath(new URL('.', import.meta.url));
const project = fileURLToPath(new URL('../../..', import.meta.url));

/**
 * Serves a Windows desktop at any step of the level 01 solution:
 * `npx vite --config test/support/consoles-windows/vite.config.ts`.
 */
export default defineConfig({
  root: here,
  plugins: [react(), contentPlugin(), translationsPlugin()],
  cacheDir: `${project}/node_modules/.vite-consoles-windows`,
  server: { host: '127.0.0.1', port: 5206, strictPort: true, fs: { allow: [project] } },
});
