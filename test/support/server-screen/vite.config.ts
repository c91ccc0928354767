import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import { contentPlugin } from '../../../scripts/vite/content-plugin.ts';

/** Builds the page on which tests mount a server screen without the rest of the game. */
export default defineConfig({
  root: fileURLToPath(new URL('.', import.meta.url)),
  plugins: [react(), contentPlugin()],
  logLevel: 'warn',
  build: {
    target: 'es2023',
    outDir: '../../../.cache/server-screen',
    emptyOutDir: true,
    minify: false,
    chunkSizeWarningLimit: Number.POSITIVE_INFINITY,
  },
});
