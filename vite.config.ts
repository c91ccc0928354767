import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { normalizePath, type UserConfig } from 'vite';
import { defineBuildId } from './scripts/build-records.ts';
import type { Modules } from './scripts/content/modules.ts';
import { archivePlugin } from './scripts/vite/archive-plugin.ts';
import { buildPartsPlugin } from './scripts/vite/build-parts-plugin.ts';
import { contentPlugin } from './scripts/vite/content-plugin.ts';
import { nameKeyChunk } from './scripts/vite/key-chunks.ts';
import { licenseNotices } from './scripts/vite/license-notices.ts';
import { offlinePlugin } from './scripts/vite/offline-plugin.ts';
import { phaserAlias } from './scripts/vite/phaser-alias.ts';
import { preloadRoomPlugin } from './scripts/vite/preload-room-plugin.ts';
import { strictCspPlugin } from './scripts/vite/strict-csp-plugin.ts';
import { getTranslationPart } from './src/i18n/translation-parts.ts';

const root = fileURLToPath(new URL('.', import.meta.url));
const PLAY_SCREEN = 'src/app/play/room/play-screen.tsx';

/** A chunk that contains a module and everything that it imports, unless an earlier group has taken it. */
const withDependencies = (name: string, module: string) => ({
  name,
  test: (id: string) => normalizePath(id) === normalizePath(root + module),
});

/** Names the chunk of a locale file, such as `de-startup-texts`. */
function nameTranslationChunk(id: string): string | null {
  const [, language, namespace = ''] = /\/locales\/(\w+)\/([\w-]+)\.json$/.exec(normalizePath(id)) ?? [];
  return language === undefined ? null : `${language}-${getTranslationPart(namespace)}-texts`;
}

/** Vite's own list, which the `deny` option replaces. */
const DENIED_BY_DEFAULT = [
  '.env',
  '.env.*',
  '*.{crt,pem,key,p12,pfx,cer,der}',
  '.npmrc',
  '.yarnrc.yml',
  '**/.git/**',
];

/** `scripts/build.ts` starts compiling the content itself, so that it can report progress. */
export function createGameConfig(content?: Promise<Modules>): UserConfig {
  const licenses = licenseNotices();
  return {
    root,
    // A relative base lets a web server host the game in any folder. Browsers do not load modules from file
    // URLs, so opening the page as a file shows an explanation instead.
    base: './',
    define: defineBuildId(),
    plugins: [
      strictCspPlugin(),
      react(),
      contentPlugin(content),
      archivePlugin(),
      licenses.emit,
      preloadRoomPlugin([root + PLAY_SCREEN, `${root}src/rack/scene/create-rack-scene.ts`]),
      buildPartsPlugin(),
      offlinePlugin(),
    ],
    resolve: {
      alias: [
        phaserAlias,
        { find: /^.*\/zipToArrayBuffer\.js$/, replacement: `${root}scripts/vite/zip-without-worker.ts` },
      ],
    },
    worker: { plugins: () => [licenses.collect()] },
    server: {
      host: '127.0.0.1',
      // `npm start` keeps its copies of the progress in the repository.
      fs: { deny: [...DENIED_BY_DEFAULT, `${normalizePath(resolve(root, 'progress'))}/**`] },
    },
    // Use the strictest supported policy, so that browser tests catch any violation.
    preview: {
      host: '127.0.0.1',
      port: 5173,
      headers: { 'Content-Security-Policy': "default-src 'self'; img-src 'self' data:" },
    },
    build: {
      target: 'es2023',
      // Do not inline small files as `data:` URLs, which the Content Security Policy allows only for images.
      assetsInlineLimit: 0,
      // Vite never requests a style sheet again after a failed download, which would leave a screen unstyled.
      cssCodeSplit: false,
      // `npm run bench size` enforces size limits on each screen's total download instead of on individual
      // chunks.
      chunkSizeWarningLimit: Number.POSITIVE_INFINITY,
      rolldownOptions: {
        // Compiling the content is expected to take most of the build time.
        checks: { bundlerTimings: false },
        // `join-lms` is the first script in a SCORM package. The regular page never loads it.
        input: { index: `${root}index.html`, 'join-lms': `${root}src/app/lms/join-lms.ts` },
        output: {
          // GitHub Pages omits files that begin with an underscore, as the names of virtual modules do.
          chunkFileNames: ({ name }) => `assets/${name.replace(/^_+/, '')}-[hash].js`,
          // Without groups, each module that two screens share becomes a separate request.
          codeSplitting: {
            groups: [
              { name: nameKeyChunk, test: /virtual:|\.json$/ },
              { name: nameTranslationChunk, test: /\.json$/ },
              // `main.tsx` stays separate, because a SCORM package must run `join-lms` before it.
              withDependencies('shell', 'src/app/start-app.tsx'),
              withDependencies('room', PLAY_SCREEN),
              withDependencies('panels', 'src/app/play/room/room-panels.tsx'),
            ],
          },
        },
      },
    },
  };
}

export default createGameConfig();
