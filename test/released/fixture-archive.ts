/*
 * A release's fixtures are stored in one solid archive: an uncompressed ZIP file, compressed as a whole with
 * Brotli. Saves have most of their content in common, which compressing each file could not exploit.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import { type Unzipped, unzipSync, zipSync } from 'fflate';

/** Relative to the working directory, because the simulated release bundles this file. */
const FOLDER = resolve('test/released/data');

export const getFixtureArchivePath = (version: string): string => join(FOLDER, `rules-${version}.zip.br`);

/** Lists the rules versions that have fixtures, oldest first. */
export const listFixtureArchives = (): readonly string[] =>
  readdirSync(FOLDER)
    .flatMap((name) => /^rules-(\d+)\.zip\.br$/.exec(name)?.[1] ?? [])
    .sort((a, b) => Number(a) - Number(b));

export const readFixtureArchive = (version: string): Unzipped =>
  unzipSync(brotliDecompressSync(readFileSync(getFixtureArchivePath(version))));

/** Stores all files under `folder` as the fixtures of a rules version. */
export function writeFixtureArchive(version: string, folder: string): void {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort()
    .map((file) => [relative(folder, file).replaceAll(sep, '/'), readFileSync(file)]);
  const zip = zipSync(Object.fromEntries(files), { level: 0 });
  const params = { [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS };
  writeFileSync(getFixtureArchivePath(version), brotliCompressSync(zip, { params }));
}
