import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';

/** Relative to the working directory, because the simulated release bundles this file. */
export const FIXTURES = resolve('test/released');

/** The rules version of each release, oldest first. */
export const releasedVersions = readdirSync(FIXTURES)
  .filter((name) => /^\d+$/.test(name))
  .sort((a, b) => Number(a) - Number(b));

export const latestVersion = releasedVersions.at(-1) ?? '';

export const hasFixture = (path: string): boolean =>
  [path, `${path}.gz`].some((name) => existsSync(join(FIXTURES, name)));

/** Lists the releases that recorded a fixture. Earlier releases lacked the feature that it covers. */
export const listVersionsWith = (name: string): readonly string[] =>
  releasedVersions.filter((version) => hasFixture(`${version}/${name}`));

/** Reads a file that a release produced. Large fixtures are stored compressed. */
export function readFixture(path: string): Buffer {
  const file = join(FIXTURES, path);
  return existsSync(file) ? readFileSync(file) : gunzipSync(readFileSync(`${file}.gz`));
}

export const readJsonFixture = <T>(path: string): T => JSON.parse(readFixture(path).toString()) as T;
