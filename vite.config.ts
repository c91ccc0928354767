import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import { earlyRoom } from './scripts/vite/early-room.ts';
import { itemsPlugin } from './scripts/vite/items-plugin.ts';
import { lazyImports } from './scripts/vite/lazy-imports.ts';
import { levelFilesPlugin } from './scripts/vite/level-files-plugin.ts';
import { levelsPlugin } from './scripts/vite/levels-plugin.ts';
import { licenseNotices } from './scripts/vite/license-notices.ts';
import { offlinePlugin } from './scripts/vite/offline-plugin.ts';
import { phaserSlim } from './scripts/vite/phaser-slim.ts';
import { strictPolicy } from './scripts/vite/strict-policy.ts';
import { textsPlugin } from './scripts/vite/texts-plugin.ts';

/** The app without `main.tsx`, which waits at its top level: whatever shared its chunk would wait for it, and it for them. */
const SHELL =
  /rolldown.runtime|node_modules[\\/](?:react|react-dom|scheduler|i18next|react-i18next)[\\/]|src[\\/]app[\\/](?:app|services[\\/]services|lazy-import|play[\\/]hurry|rack-room[\\/]scene-code)\.tsx?$/;

/** What only the screens of the servers tell of: their logs and their load. */
const RECORDS = /src[\\/](?:domain[\\/]records|content[\\/](?:windows-event|cluster-log)[^\\/]*\.ts)/;

const ROOM =
  /src[\\/](?:kernel|domain|session|content|rack[\\/]model|app[\\/](?:game|pager|rack-room|play))[\\/]|node_modules[\\/](?:xstate|zod[\\/]v4[\\/](?:mini|locales|core(?![\\/].*json-schema)))[\\/]/;

const root = fileURLToPath(new URL('.', import.meta.url));
const licenses = licenseNotices();

export default defineConfig({
  // Relative, so that a web server can have the built game in any folder. Opened as a file it does not run, and says so:
  // browsers load modules over http only.
  base: './',
  plugins: [
    phaserSlim(),
    strictPolicy(),
    react(),
    lazyImports(),
    itemsPlugin({ root }),
    levelsPlugin({ root }),
    levelFilesPlugin({ root }),
    textsPlugin(),
    earlyRoom(),
    licenses.emit,
    offlinePlugin(),
  ],
  worker: { plugins: () => [licenses.collect()] },
  server: { host: '127.0.0.1' },
  // The strictest policy that the game keeps to, so that every browser test finds what would break it.
  preview: {
    host: '127.0.0.1',
    port: 5173,
    headers: { 'Content-Security-Policy': "default-src 'self'" },
  },
  build: {
    target: 'es2023',
    // Small files would else become `data:` addresses, which strict servers forbid.
    assetsInlineLimit: 0,
    // What a screen weighs is limited by `npm run bench size`, which counts all that it fetches and not one chunk.
    chunkSizeWarningLimit: 1500,
    rolldownOptions: {
      // The second is the first script of a package for learning platforms; the page itself never asks for it.
      input: { index: `${root}index.html`, 'join-lms': `${root}src/app/lms/join-lms.ts` },
      output: {
        codeSplitting: {
          groups: [
            // What a screen needs all of anyway comes in one file: else each piece that two screens share is a request,
            // and a browser takes only six at a time from one server.
            { name: 'shell', test: SHELL, priority: 20 },
            {
              name: 'drawings',
              test: /src[\\/]rack[\\/](?:model[\\/](?:drawings[\\/]|art\.ts)|scene[\\/](?:draw-art|drawing-painter|painted-texture|room-sheets)\.ts)/,
              priority: 20,
            },
            {
              name: 'room',
              test: (id: string) => ROOM.test(id) && !RECORDS.test(id),
              priority: 10,
            },
            { name: 'records', test: RECORDS },
            {
              name: 'phaser',
              test: /phaser-slim|node_modules[\\/]phaser[\\/]|src[\\/]rack[\\/]scene[\\/](?:start-phaser|room-canvas)\.ts/,
              priority: 20,
            },
          ],
        },
      },
    },
  },
});
