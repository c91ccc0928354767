import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';

/** Reads a file that a release produced. Large fixtures are stored compressed. */
export function readFixture(path: string): Buffer {
  const file = join(import.meta.dirname, path);
  return existsSync(file) ? readFileSync(file) : gunzipSync(readFileSync(`${file}.gz`));
}

export const readJsonFixture = <T>(path: string): T => JSON.parse(readFixture(path).toString()) as T;
