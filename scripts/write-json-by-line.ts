import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { productRoot } from '../src/courseware/product-root.ts';

/** Writes an object with one entry on each line, so that a diff shows which entries have changed. */
export function writeJsonByLine(path: string, entries: object): void {
  const lines = Object.entries(entries).map((entry) => entry.map((part) => JSON.stringify(part)).join(': '));
  writeFileSync(join(productRoot, path), `{\n${lines.join(',\n')}\n}\n`);
}
