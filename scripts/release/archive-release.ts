// Usage: npm run archive COMMIT
// Archives a release's engine, levels and questions, and records the data that it stores as test fixtures.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { releases } from '../../src/released/releases.ts';
import { getFixtureArchivePath, writeFixtureArchive } from '../../test/released/fixture-archive.ts';
import { archiveEngineAndContent } from './archive-engine.ts';
import { resolveCommit, runInCheckout, runRecorders, withCommit } from './check-out.ts';

const RELEASES_FILE = 'src/released/releases.generated.json';
const HASHES_FILE = 'test/released/archive-hashes.generated.json';

const writeJson = (file: string, value: unknown) =>
  writeFileSync(file, `${JSON.stringify(value, null, 2)}\n`);

/** The release is registered last, so that the command can be repeated after a failure. */
async function archiveRelease(commit: string, checkout: string): Promise<void> {
  const version = runInCheckout(
    checkout,
    "console.log(String((await import('#domain')).simVersion));",
  ).trim();
  if (existsSync(getFixtureArchivePath(version)))
    console.log(`Keeping the fixtures of rules version ${version}.`);
  else {
    console.log(`Recording the fixtures of rules version ${version}. This takes several minutes.`);
    writeFixtureArchive(version, runRecorders(commit, checkout));
  }
  console.log('Archiving the engine, levels and questions.');
  const hashes = await archiveEngineAndContent(commit, checkout);
  writeJson(HASHES_FILE, { ...JSON.parse(readFileSync(HASHES_FILE, 'utf8')), [commit]: hashes });
  writeJson(RELEASES_FILE, [{ commit, simVersion: Number(version) }, ...releases]);
  console.log(`Archived ${commit}. Run "npx vitest run test/released", and commit the changes.`);
}

const commit = resolveCommit(process.argv[2] ?? '');
if (commit === null) {
  console.error('Specify the commit or tag of the release: npm run archive COMMIT');
  process.exitCode = 2;
} else if (releases.some((release) => release.commit === commit))
  console.log(`${commit} is already archived.`);
else await withCommit(commit, (checkout) => archiveRelease(commit, checkout));
