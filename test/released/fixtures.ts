import type { Unzipped } from 'fflate';
import { listFixtureArchives, readFixtureArchive } from './fixture-archive.ts';

/** The rules version of each release, oldest first. */
export const releasedVersions = listFixtureArchives();

export const latestVersion = releasedVersions.at(-1) ?? '';

/** The releases that `latest-release.slow.test.ts` does not cover. */
export const earlierVersions = releasedVersions.slice(0, -1);

const archives = new Map<string, Unzipped>();

function openArchive(version: string): Unzipped {
  const archive = archives.get(version) ?? readFixtureArchive(version);
  archives.set(version, archive);
  return archive;
}

function findFixture(path: string): Uint8Array | undefined {
  const [version = '', ...name] = path.split('/');
  return openArchive(version)[name.join('/')];
}

export const hasFixture = (path: string): boolean => findFixture(path) !== undefined;

/** Returns the first group of `pattern` for each of a release's fixtures whose name matches. */
export const matchFixtureNames = (version: string, pattern: RegExp): readonly string[] =>
  Object.keys(openArchive(version)).flatMap((name) => pattern.exec(name)?.[1] ?? []);

/** Lists the releases that recorded a fixture. Earlier releases lacked the feature that it covers. */
export const listVersionsWith = (name: string, versions = releasedVersions): readonly string[] =>
  versions.filter((version) => hasFixture(`${version}/${name}`));

/** Reads a file that a release produced. The path starts with the rules version, as in `14/progress.json`. */
export function readFixture(path: string): Buffer {
  const content = findFixture(path);
  if (content === undefined) throw new Error(`The fixture ${path} does not exist`);
  return Buffer.from(content);
}

export const readJsonFixture = <T>(path: string): T => JSON.parse(readFixture(path).toString()) as T;
