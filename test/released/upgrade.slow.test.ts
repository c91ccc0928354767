import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { simVersion } from '#domain';
import { type SaveFile, type Session, saveToRecordedRun } from '#session';
import { loadArchivedEngine } from '../../src/released/load-archive.ts';
import { withOriginalMedalCriteria } from '../../src/released/open-any-save.ts';
import { compiledProgram } from '../support/class/compiled-program.ts';
import { play } from '../support/class/solution.ts';
import { isFullSweep } from '../support/sample.ts';
import { checkCenterResults, checkUnfinishedCenterWork, type Upgrade } from './center-checks.ts';
import { checkCourseResults, checkUnfinishedCoursework } from './course-checks.ts';
import type { ServerFixture } from './fixture-types.ts';
import { hasFixture, latestVersion, listVersionsWith, readJsonFixture } from './fixtures.ts';
import { type Clients, NextRelease, runScormTestsInNextRelease } from './next-release/next-release.ts';
import * as resumeRuns from './resume-runs.ts';
import { listSampledLevelIds, openSaveOrThrow, recordedVersions } from './saved-runs.ts';
import { UpgradedServer } from './upgraded-server.ts';

const clients: Clients = resumeRuns;
let next: NextRelease;
beforeAll(() => {
  next = new NextRelease();
  return next.buildProgram();
}, 600_000);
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
    const filter = isFullSweep() ? [] : ['--testNamePattern', `rules version ${latestVersion}`];
    expect(await runScormTestsInNextRelease(...filter)).toMatch(/Tests +[1-9]\d* passed/);
  });
});

const UPGRADES = [
  ...listVersionsWith('classes.db').map(
    (release) => ({ release, source: 'database', target: 'next' }) as const,
  ),
  ...listVersionsWith('center.backup').map(
    (release) => ({ release, source: 'backup', target: 'current' }) as const,
  ),
  { release: latestVersion, source: 'database', target: 'current' } as const,
];

describe.each(UPGRADES)('the $source of rules version $release in the $target release', (options) => {
  const { release, source, target } = options;
  const hasCourses = hasFixture(`${release}/courses.json`);
  let server: UpgradedServer;
  const upgrade: Upgrade = {
    release,
    center: readJsonFixture(`${release}/center.json`),
    simVersion: target === 'next' ? simVersion + 1 : simVersion,
    get server() {
      return server;
    },
    call: (name, ...args) =>
      target === 'next' ? next.call(name, ...args) : Reflect.apply(clients[name], undefined, args),
  };

  beforeAll(async () => {
    const program = target === 'next' ? next.program : await compiledProgram();
    server = await UpgradedServer.start({ ...options, program, hasLms: hasCourses });
  });
  afterAll(() => server?.stop());

  // The results come first, because the other checks change them.
  if (hasCourses) checkCourseResults(upgrade);
  checkCenterResults(upgrade);
  if (source === 'backup' && !isFullSweep()) return;
  if (hasCourses) checkUnfinishedCoursework(upgrade);
  // CI completes the classes and exams of the oldest and the latest release.
  if (isFullSweep() || [recordedVersions[0], latestVersion].includes(release))
    checkUnfinishedCenterWork(upgrade);
});
