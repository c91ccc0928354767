import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The folder that contains the built-in levels. */
export const levelsRoot = resolve(dirname(fileURLToPath(import.meta.url)), '../../levels');
