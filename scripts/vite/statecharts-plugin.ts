import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import type { TextLookup } from '../../src/app/inspector/chart-labels.ts';
import { translatedLanguageIds } from '../../src/i18n/languages.ts';
import { importContentLoaders } from './import-content-loaders.ts';

/** Returns a lookup for dotted keys in a translation file. */
export function createTextLookup(texts: object): TextLookup {
  return (key) => {
    const found = key.split('.').reduce<unknown>((tree, part) => Reflect.get(Object(tree), part), texts);
    return typeof found === 'string' ? found : undefined;
  };
}

/** Provides `virtual:statecharts`, the diagrams of all state machines. The layout library is not bundled. */
export function statechartsPlugin({ root }: { readonly root: string }): Plugin {
  return {
    name: 'cluster-room-statecharts',
    resolveId: { filter: { id: /^virtual:statecharts$/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /^\0virtual:statecharts$/ },
      async handler() {
        const { machineSpecs } = await importContentLoaders(root);
        const { layOutStatechart } = await import('./statechart-layout.ts');
        const lookups = translatedLanguageIds.map((language) => {
          const file = join(root, 'src/i18n/locales', language, 'inspector.json');
          this.addWatchFile(file);
          return createTextLookup(JSON.parse(readFileSync(file, 'utf8')));
        });
        const charts = await Promise.all(
          Object.values(machineSpecs).map(async ({ machine }) => [
            machine.id,
            await layOutStatechart(machine, lookups),
          ]),
        );
        return `export const statecharts = ${JSON.stringify(Object.fromEntries(charts))};`;
      },
    },
  };
}
