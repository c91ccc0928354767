import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import type { UserConfig } from 'vite';
import { createContentCompiler } from './scripts/content/compile-content.ts';
import { contentPlugin } from './scripts/vite/content-plugin.ts';
import { lazyImportsPlugin } from './scripts/vite/lazy-imports.ts';
import { licenseNotices } from './scripts/vite/license-notices.ts';
import { offlinePlugin } from './scripts/vite/offline-plugin.ts';
import { phaserSlimPlugin } from './scripts/vite/phaser-slim.ts';
import { preloadRackRoomPlugin } from './scripts/vite/preload-rack-room.ts';
import { strictCspPlugin } from './scripts/vite/strict-csp-plugin.ts';
import { translationsPlugin } from './scripts/vite/translations-plugin.ts';

/** The app shell. Excludes `main.tsx`, because a SCORM package must run `join-lms` before it. */
const SHELL =
  /rolldown.runtime|node_modules[\\/](?:react|react-dom|scheduler|i18next|react-i18next)[\\/]|src[\\/]app[\\/](?:app|services[\\/]services|lazy-import|play[\\/]preload-play-route|rack-room[\\/]scene-module)\.tsx?$/;

/** Code for logs and load figures, which only the server screens need. */
const RECORDS = /src[\\/](?:domain[\\/]records|content[\\/](?:windows-event|cluster-log)[^\\/]*\.ts)/;

/** The modules that draw the racks and the top bar. A group also takes the dependencies of its modules. */
const ROOM =
  /src[\\/]app[\\/](?:play[\\/]play-screen\.tsx|game[\\/]active-game\.ts)|src[\\/]rack[\\/]model[\\/]/;

/** The rest of the game, which loads while the racks are drawn. */
const PANELS =
  /src[\\/](?:kernel|domain|session|content|cluster-view|rack[\\/]model|app[\\/](?:game|pager|rack-room|play))[\\/]|node_modules[\\/](?:xstate|zod[\\/]v4[\\/](?:mini|locales|core(?![\\/](?:.*json-schema|memoizer))))[\\/]/;

/** Modules in those folders that a running level never calls: file import, fault lists, analysis and grading. */
const NOT_IN_GAME =
  /src[\\/](?:app[\\/]game[\\/](?:import-file|read-import)|session[\\/](?:fault-scopes|locate-clues|task-state|grade-task|compare-approaches|counterfactual[\\/][\w-]+))\.ts/;

/** The dialogs and the wiring list, which load when the trainee first opens one. */
const DIALOGS = /src[\\/]app[\\/]play[\\/](?:parts[\\/]|wiring[\\/]|dialogs\.ts|(?:help|briefing)-dialog\.)/;

const isPanelModule = (id: string): boolean =>
  PANELS.test(id) && ![RECORDS, NOT_IN_GAME, DIALOGS].some((excluded) => excluded.test(id));

const root = fileURLToPath(new URL('.', import.meta.url));

/** `scripts/build.ts` passes its own compiler, so that it can report progress. */
export function createGameConfig(compile = createContentCompiler()): UserConfig {
  const licenses = licenseNotices();
  return {
    root,
    // A relative base lets a web server host the game in any folder. Browsers do not load modules from file
    // URLs, so opening the page as a file shows an explanation instead.
    base: './',
    plugins: [
      phaserSlimPlugin(),
      strictCspPlugin(),
      react(),
      lazyImportsPlugin(),
      contentPlugin(compile),
      translationsPlugin(),
      preloadRackRoomPlugin(),
      licenses.emit,
      offlinePlugin(),
    ],
    resolve: {
      alias: [
        { find: /^.*\/zipToArrayBuffer\.js$/, replacement: `${root}scripts/vite/zip-without-worker.ts` },
      ],
    },
    worker: { plugins: () => [licenses.collect()] },
    server: { host: '127.0.0.1' },
    // Use the strictest supported policy, so that browser tests catch any violation.
    preview: {
      host: '127.0.0.1',
      port: 5173,
      headers: { 'Content-Security-Policy': "default-src 'self'" },
    },
    build: {
      target: 'es2023',
      // Do not inline small files as `data:` URLs, which a strict Content Security Policy blocks.
      assetsInlineLimit: 0,
      // `npm run bench size` enforces size limits on each screen's total download instead of on individual
      // chunks.
      chunkSizeWarningLimit: 1500,
      rolldownOptions: {
        // Compiling the levels and laying out the statecharts is expected to take most of the build time.
        checks: { bundlerTimings: false },
        // `join-lms` is the first script in a SCORM package. The regular page never loads it.
        input: { index: `${root}index.html`, 'join-lms': `${root}src/app/lms/join-lms.ts` },
        output: {
          codeSplitting: {
            groups: [
              // Group modules that always load together. Otherwise, each shared module becomes a separate
              // request, and browsers allow only six concurrent requests per server.
              { name: 'shell', test: SHELL, priority: 20 },
              {
                name: 'drawings',
                test: /src[\\/]rack[\\/](?:model[\\/](?:drawings[\\/]|device-anchors\.ts)|scene[\\/](?:draw-art|drawing-painter|painted-texture)\.ts)/,
                priority: 20,
              },
              { name: 'room', test: ROOM, priority: 10 },
              { name: 'panels', test: isPanelModule, priority: 5 },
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
  };
}

export default createGameConfig();
