import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { decodeText } from '../../src/files/decode-text.ts';
import { listLevelIds } from './levels-plugin.ts';

const MODULE = 'virtual:level-files';
const RESOLVED = '\0';

/**
 * Provides the YAML sources that custom levels build on: the presets, and each built-in level as a template.
 * Each folder is a separate chunk that loads on demand.
 */
export function levelFilesPlugin(options: { readonly root: string }): Plugin {
  const levelsRoot = join(options.root, 'levels');
  return {
    name: 'cluster-room-level-files',
    resolveId: {
      filter: { id: /^virtual:level-files(?:\/|$)/ },
      handler: (id) => RESOLVED + id,
    },
    load: {
      filter: { id: /^\0virtual:level-files(?:\/|$)/ },
      handler(id) {
        if (id === RESOLVED + MODULE) return foldersModule(['presets', ...listLevelIds(levelsRoot)]);
        return filesModule(join(levelsRoot, id.slice((RESOLVED + MODULE).length + 1)));
      },
    },
  };
}

function foldersModule(folders: readonly string[]): string {
  const rows = folders.map((name) => `  ${JSON.stringify(name)}: () => import('${MODULE}/${name}'),`);
  return [
    'const folders = {',
    '  __proto__: null,',
    ...rows,
    '};',
    'export async function loadLevelFiles(folder) {',
    '  return (await folders[folder]()).files;',
    '}',
  ].join('\n');
}

function filesModule(folder: string): string {
  const names = readdirSync(folder).filter((name) => name.endsWith('.yaml'));
  const files = names.map((name) => {
    const text = decodeText(readFileSync(join(folder, name)));
    return [name, text.ok ? text.value : ''];
  });
  return `export const files = JSON.parse(${JSON.stringify(JSON.stringify(Object.fromEntries(files)))});`;
}
