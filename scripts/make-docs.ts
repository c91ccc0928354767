import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { productRoot } from '#courseware';
import { GENERATED_FOLDER, renderGeneratedPages } from './docs/generated-pages.ts';

/** Generates the reference pages of the manual and the list of levels. A test checks that they are up to date. */
const pages = renderGeneratedPages();
const folder = join(productRoot, GENERATED_FOLDER);
rmSync(folder, { recursive: true, force: true });
mkdirSync(folder);
for (const [path, text] of pages) writeFileSync(join(productRoot, path), text);
