import type { Plugin } from 'vite';
import { commandLine } from './command-line.ts';

/**
 * Checks and embeds the questions at build time. Text and answer keys go in one module. The simulation steps
 * go in another, which loads only when a user first tries a question in the simulator.
 */
export function itemsPlugin({ root }: { readonly root: string }): Plugin {
  return {
    name: 'cluster-room-items',
    resolveId: { filter: { id: /^virtual:(?:items|rooms)$/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /^\0virtual:(?:items|rooms)$/ },
      async handler(id) {
        const { readRooms, readStock } = await commandLine(root);
        return id.endsWith('items') ? moduleOf('stock', readStock()) : moduleOf('rooms', readRooms());
      },
    },
  };
}

const moduleOf = (name: string, value: unknown): string =>
  `export const ${name} = JSON.parse(${JSON.stringify(JSON.stringify(value))});`;
