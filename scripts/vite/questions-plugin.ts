import type { Plugin } from 'vite';
import { importContentLoaders } from './import-content-loaders.ts';

/**
 * Checks and embeds the questions at build time. Text and answer keys go in one module. The simulation steps
 * go in another, which loads only when a user first tries a question in the simulator.
 */
export function questionsPlugin({ root }: { readonly root: string }): Plugin {
  return {
    name: 'cluster-room-items',
    resolveId: { filter: { id: /^virtual:(?:items|rooms)$/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /^\0virtual:(?:items|rooms)$/ },
      async handler(id) {
        const { readQuestionSetups: readRooms, readQuestionBank: readStock } =
          await importContentLoaders(root);
        return id.endsWith('items') ? jsonModule('stock', readStock()) : jsonModule('rooms', readRooms());
      },
    },
  };
}

const jsonModule = (name: string, value: unknown): string =>
  `export const ${name} = JSON.parse(${JSON.stringify(JSON.stringify(value))});`;
