import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { gunzipSync } from 'node:zlib';

// The bundled program is at the same depth as this file. A package has no sources, so it uses the game's copy.
const SOURCES = new URL('../../src/released/archive/', import.meta.url);
const FOLDER = existsSync(SOURCES) ? SOURCES : new URL('../../dist/assets/archive/', import.meta.url);

export const importArchivedModule = (name: string): Promise<unknown> =>
  import(/* @vite-ignore */ new URL(name, FOLDER).href);

export const readArchivedJson = async (name: string): Promise<unknown> =>
  JSON.parse(gunzipSync(await readFile(new URL(name, FOLDER))).toString());
