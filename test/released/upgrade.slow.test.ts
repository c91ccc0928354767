import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { simVersion } from '#domain';
import { type SaveFile, type Session, saveToRecordedRun } from '#session';
import { loadArchivedEngine } from '../../src/released/load-archive.ts';
import { withOriginalMedalCriteria } from '../../src/released/open-any-save.ts';
import { play } from '../support/class/solution.ts';
import { isFullSweep } from '../support/sample.ts';
import type { ServerFixture } from './fixture-types.ts';
import { latestVersion, readJsonFixture } from './fixtures.ts';
import { type Clients, NextRelease, runScormTestsInNextRelease } from './next-release/next-release.ts';
import * as resumeRuns from './resume-runs.ts';
import { listSampledLevelIds, openSaveOrThrow, recordedVersions } from './saved-runs.ts';
import { checkServerUpgrade } from './server-checks.ts';

const clients: Clients = resumeRuns;
let next: NextRelease;
beforeAll(() => {
  next = new NextRelease();
  return next.buildProgram();
});
afterAll(() => next.remove());

describe('the simulated release', () => {
  it('changes the downtime, medal and level hash of a new run', async () => {
    const save = readJsonFixture<SaveFile>(`${latestVersion}/06-somebody-elses-cluster.end.json`);
    const changed = await next.call('playNewRun', save);
    expect([save.report?.medal, changed.medal]).toEqual(['gold', 'silver']);
    expect(changed.lostUserMs).not.toBe(save.report?.lostUserMs);
    expect(changed.levelHash).not.toBe(save.levelHash);
  });

  it.each(recordedVersions)(
    'keeps the reports of finished saves from rules version %s, and the level and medal criteria of unfinished ones',
    async (release) => {
      const ids = listSampledLevelIds(release);
      const expected = ids.map((id) => {
        const { report, levelHash } = readJsonFixture<SaveFile>(`${release}/${id}.end.json`);
        return { id, report, levelHash, medal: report?.medal };
      });
      expect(await next.call('resumeSaves', release, ids)).toEqual(expected);
    },
  );

  it('verifies a run that began in the first release with classes and was completed in a later one', async () => {
    const [release] = recordedVersions;
    const save = readJsonFixture<SaveFile>(`${release}/offline-save.json`);
    const engine = (await loadArchivedEngine(Number(latestVersion))) ?? expect.fail();
    const opened = engine.openSave(save, () => null);
    const released = await withOriginalMedalCriteria(
      opened.ok ? opened.value : expect.fail(),
      engine.continueSession,
    );
    // The simulated release has no archive of the current rules until they are released.
    const cases = [
      [released, Number(latestVersion), (...args) => next.call('replayToReport', ...args)],
      [await openSaveOrThrow(save), simVersion, clients.replayToReport],
    ] satisfies [Session, number, Clients['replayToReport']][];
    for (const [session, rules, replay] of cases) {
      play(session, readJsonFixture<ServerFixture>(`${release}/center.json`).remaining.class);
      const run = saveToRecordedRun(session.save());
      expect(run).toMatchObject({ simVersion: rules, earlier: [{ simVersion: Number(release) }] });
      expect(await replay(session.level, session.seed, run)).toEqual(session.report());
    }
  });

  it('resumes and grades SCORM attempts despite its new rules, levels and answer keys', async () => {
    const filter = isFullSweep() ? [] : ['latest-scorm'];
    expect(await runScormTestsInNextRelease(...filter)).toMatch(/Tests +[1-9]\d* passed/);
  });
});

describe(`the database of rules version ${latestVersion} in the simulated release`, () =>
  checkServerUpgrade(latestVersion, 'database', () => next));
