import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { simVersion } from '#domain';
import { findPlayedLevel, listArchiveFiles } from '#released';
import { type SaveFile, saveToRecordedRun } from '#session';
import {
  loadArchivedLevel,
  loadArchivedQuestions,
  loadReleaseIndex,
} from '../../src/released/load-archive.ts';
import { releases } from '../../src/released/releases.ts';
import releasedHashes from './archive-hashes.generated.json' with { type: 'json' };
import { latestVersion, readJsonFixture } from './fixtures.ts';
import { recordedVersions } from './saved-runs.ts';

const FOLDER = 'src/released/archive';

/**
 * SHA-256 hashes that were recorded outside the archive: of each engine's file, and of the JSON of each release's
 * own levels and questions. The JSON includes the order of the keys.
 */
const RELEASED_HASHES: Readonly<Record<string, object>> = releasedHashes;
const FIRST_RELEASE_HASH = '986ee72c5836648a16d9a231e0c96e27ed506ee71613c9af00050c1ca3875121';

const sha256 = (content: string | Buffer) => createHash('sha256').update(content).digest('hex');
const hashFile = (name: string) => sha256(readFileSync(`${FOLDER}/${name}`));

describe('the archive', () => {
  it.each(releases)('reproduces the engine, levels and questions of $commit exactly', async (release) => {
    const ids = Object.keys((await loadReleaseIndex(release)).levels);
    expect({
      engine: hashFile(`engine-${release.commit}.js`),
      levels: sha256(JSON.stringify(await Promise.all(ids.map((id) => loadArchivedLevel(release, id))))),
      questions: sha256(JSON.stringify(await loadArchivedQuestions(release))),
    }).toEqual(RELEASED_HASHES[release.commit]);
  });

  it('contains the first release unchanged', () => {
    expect(hashFile('rules-9.js')).toBe(FIRST_RELEASE_HASH);
  });

  it('has an engine and fixtures for every rules version that a server may have stored', () => {
    const archived = new Set(releases.map((release) => release.simVersion));
    expect(archived).toEqual(new Set(recordedVersions.map(Number)));
    expect(archived).toContain(simVersion - 1);
  });

  it('contains no unused file, and the game needs all of them except the engine with its own rules', async () => {
    const indexes = await Promise.all(releases.map(loadReleaseIndex));
    const levelIds = indexes.flatMap(({ levels }) => Object.keys(levels));
    const needed = await listArchiveFiles({ levelIds, hasExams: true });
    const current = releases.filter((release) => release.simVersion === simVersion);
    const all = [...needed, ...current.map(({ commit }) => `engine-${commit}.js`)];
    expect(all.sort()).toEqual(readdirSync(FOLDER).sort());
  });

  it('provides the level of a run after that level has been edited without a rule change', async () => {
    const save = readJsonFixture<SaveFile>(`${latestVersion}/04-first-virtual-server.end.json`);
    const find = (played: SaveFile) =>
      findPlayedLevel({ ...save.level, hash: 'edited' }, played, saveToRecordedRun(save));
    expect(await find(save)).toMatchObject({ hash: save.levelHash, reference: save.level.reference });
    expect(await find({ ...save, levelId: 'constructor' })).toBeNull();
  });
});
