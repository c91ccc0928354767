import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';
import { codeHash } from '../../src/courseware/cache/code-hash.ts';
import { PROGRAM_NAMESPACES, readMessages } from '../../src/courseware/translate.ts';
import { defineBuildId } from '../build-records.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

/**
 * Bundles `npx cluster-room` so that it runs on plain Node, with the `dist` and `levels` folders next to it.
 */
export default defineConfig({
  root,
  define: {
    ...defineBuildId(),
    // The package includes the content cache, whose keys contain this hash.
    BUNDLED_CODE_HASH: JSON.stringify(codeHash),
    BUNDLED_MESSAGES: JSON.stringify(JSON.stringify(readMessages(PROGRAM_NAMESPACES))),
  },
  publicDir: false,
  ssr: { noExternal: true },
  build: {
    ssr: true,
    target: 'node26',
    // The output must be at the same depth as the sources, which locate those folders by relative path.
    outDir: 'program',
    license: { fileName: 'licences.md' },
    rolldownOptions: {
      input: {
        'cluster-room': 'src/cli/program.ts',
        'question-worker': 'src/cli/question-worker.ts',
        verifier: 'src/cli/verifier.ts',
        'windows-launcher': 'src/cli/windows-launcher.ts',
      },
      output: {
        entryFileNames: 'cli/[name].js',
        chunkFileNames: 'cli/[name].js',
      },
    },
  },
});
