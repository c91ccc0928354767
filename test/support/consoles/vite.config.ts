import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import { contentPlugin } from '../../../scripts/vite/content-plugin.ts';
import { translationsPlugin } from '../../../scripts/vite/translations-plugin.ts';

const here = fileURLToPath(new URL('.', import.meta.url));
const project = fileURLToPath(new URL('../../..', import.meta.url));

/**
 * Serves the level 01 server screens or the debrief's cluster view:
 * `npx vite --config test/support/consoles/vite.config.ts`.
 */
export default defineConfig({
  root: here,
  plugins: [react(), contentPlugin(), translationsPlugin()],
  cacheDir: `${project}/node_modules/.vite-consoles`,
  // Hot reloading is off so that an unrelated edit cannot reset the desktop under test.
  server: { host: '127.0.0.1', port: 5205, strictPort: true, hmr: false, fs: { allow: [project] } },
});
