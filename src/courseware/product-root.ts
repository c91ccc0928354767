import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The repository or the installed package. Bundles that include this file are written at the same depth. */
export const productRoot = resolve(dirname(fileURLToPath(import.meta.url)), '../..');

/** The folder that contains the built-in levels. */
export const levelsRoot = join(productRoot, 'levels');
