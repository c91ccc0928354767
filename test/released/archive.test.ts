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
import { latestVersion, readJsonFixture } from './fixtures.ts';
import { recordedVersions } from './saved-runs.ts';

const FOLDER = 'src/released/archive';

/**
 * SHA-256 hashes that were recorded outside the archive: of each engine's file, and of the JSON of each release's
 * own levels and questions. The JSON includes the order of the keys. `archive-release.ts` prints a new entry.
 */
const RELEASED_HASHES: Readonly<Record<string, object>> = {
  '8a3d0fce': {
    engine: '1ed22498336dd888015c885194e364c32cbb796779f32ab09f4ea7d711cb4f15',
    levels: '703604b84364f6dab9cdaef15d8d0f3bf245b80a34d20981f3bb09da7979fa8c',
    questions: '64022706f4197c952855480706ef447b1dea0064c6b55cf81d5ef56241a743d7',
  },
  '265d97c9': {
    engine: '0cf2a49e733cb7fdc4ca51dd6fb0753dc65b64454a1dd1c774a2603b07711d52',
    levels: '5a0cacb4f593565df5acbdfefc6249628d7d2afbe247380effe7f16c7d7ba059',
    questions: '8c339ed1037c5a2a87d46e425b87dcc97d9b3cda88ad13da5fea4d565df663da',
  },
  '802e4b09': {
    engine: 'ea79edde5693aeb85b93e9fba3656eb40fa08efbe6b72f962dc42d0395d35634',
    levels: '23b86574b504d955e62ffda03d66cc6df8e55265f7e7d0ed8d159953f1abe081',
    questions: 'e6a07f1e4762ca134ea3f753dd8d0bc9ac0e287611bf4a92370193e0e6380db1',
  },
  '2261d448': {
    engine: 'dabca56661397cf096b55d9e1f5b4ad1bfe763ef40db9ec704ee68d9fe638a24',
    levels: '3d55e9b4101f9ed4f413176b02136cd6bfb4d481141baa446d021b98374b2fbc',
    questions: 'b2fe1c2c34d2b92cf6dfb4359b8c27ae2a129adfee1231e5cda5c458efd2389f',
  },
};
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
