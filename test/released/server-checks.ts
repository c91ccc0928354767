import { afterAll, beforeAll } from 'vitest';
import { simVersion } from '#domain';
import { compiledProgram } from '../support/class/compiled-program.ts';
import { isFullSweep } from '../support/sample.ts';
import { checkCenterResults, checkUnfinishedCenterWork, type Upgrade } from './center-checks.ts';
import { checkCourseResults, checkUnfinishedCoursework } from './course-checks.ts';
import { hasFixture, latestVersion, readJsonFixture } from './fixtures.ts';
import type { Clients, NextRelease } from './next-release/next-release.ts';
import * as resumeRuns from './resume-runs.ts';
import { recordedVersions } from './saved-runs.ts';
import { UpgradedServer, type UpgradeOptions } from './upgraded-server.ts';

/** Checks a release's server data in the current program or, with `getNext`, in the simulated release. */
export function checkServerUpgrade(
  release: string,
  source: UpgradeOptions['source'],
  getNext?: () => NextRelease,
): void {
  const clients: Clients = resumeRuns;
  const hasCourses = hasFixture(`${release}/courses.json`);
  let server: UpgradedServer;
  const upgrade: Upgrade = {
    release,
    center: readJsonFixture(`${release}/center.json`),
    simVersion: getNext === undefined ? simVersion : simVersion + 1,
    get server() {
      return server;
    },
    call: (name, ...args) => getNext?.().call(name, ...args) ?? Reflect.apply(clients[name], undefined, args),
  };

  beforeAll(async () => {
    const program = getNext?.().program ?? (await compiledProgram());
    server = await UpgradedServer.start({ release, source, program, hasLms: hasCourses });
  });
  afterAll(() => server?.stop());

  // The results come first, because the other checks change them.
  if (hasCourses) checkCourseResults(upgrade);
  checkCenterResults(upgrade);
  if (source === 'backup' && !isFullSweep()) return;
  if (hasCourses) checkUnfinishedCoursework(upgrade);
  // The sample completes the classes and exams of the oldest and the latest release.
  if (isFullSweep() || [recordedVersions[0], latestVersion].includes(release))
    checkUnfinishedCenterWork(upgrade);
}
