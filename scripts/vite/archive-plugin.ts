import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { isClutter } from '../../src/courseware/clutter.ts';

const SOURCE_FOLDER = join(import.meta.dirname, '../../src/released/archive');

/** Copies the archived releases into the build unchanged. The packaged program reads this copy too. */
export function archivePlugin(): Plugin {
  return {
    name: 'archive',
    apply: 'build',
    generateBundle() {
      for (const name of readdirSync(SOURCE_FOLDER).filter((entry) => !isClutter(entry))) {
        const source = readFileSync(join(SOURCE_FOLDER, name));
        this.emitFile({ type: 'asset', fileName: `assets/archive/${name}`, source });
      }
    },
  };
}
