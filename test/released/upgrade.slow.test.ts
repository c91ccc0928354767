import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { ClassRecord, Gradebook } from '#classroom';
import { type ScoreReport, simVersion } from '#domain';
import type { ExamEvidence, HostedExamResult } from '#exam';
import { hashOf } from '#kernel';
import type { SaveFile } from '#session';
import { InstructorClient } from '../support/class/instructor-client.ts';
import type { ServerProcess } from '../support/class/server-process.ts';
import { readJsonFixture } from './fixtures.ts';
import { NextRelease } from './next-release.ts';
import { listSavedLevelIds } from './saved-runs.ts';
import { serverFixture, startUpgradedServer } from './upgraded-server.ts';

let next: NextRelease;
let server: ServerProcess;
let instructor: InstructorClient;

beforeAll(async () => {
  next = new NextRelease();
  server = await startUpgradedServer(next);
  instructor = new InstructorClient(server.url);
  await instructor.signIn(serverFixture.password.toUpperCase());
});

afterAll(async () => {
  await server?.kill();
  next.remove();
});

const inNextRelease = <T>(name: string, ...args: readonly unknown[]) =>
  next.call<T>('test/released/resume-runs.ts', name, ...args);
const resultOf = (name: string) =>
  new InstructorClient(server.url)
    .setToken(serverFixture.tokens[name] ?? '')
    .request<HostedExamResult>('GET', 'exam/result');
const points = async () =>
  (await instructor.getExamSession(serverFixture.sitting.id)).candidates.map((candidate) => candidate.points);

it('the simulated release changes the downtime, medal and level hash of a new run', async () => {
  const { levelId, levelHash, report } = readJsonFixture<SaveFile>('10/06-somebody-elses-cluster.end.json');
  const changed = await inNextRelease<ScoreReport & { levelHash: string }>('playNewRun', levelId);
  expect([report?.medal, changed.medal]).toEqual(['gold', 'silver']);
  expect(changed.lostUserMs).not.toBe(report?.lostUserMs);
  expect(changed.levelHash).not.toBe(levelHash);
});

it('finished saves keep their reports, and unfinished ones keep their level and medal criteria', async () => {
  const expected = listSavedLevelIds('10').map((id) => {
    const { report, levelHash } = readJsonFixture<SaveFile>(`10/${id}.end.json`);
    return { id, report, levelHash, medal: report?.medal };
  });
  expect(await inNextRelease('resumeSaves')).toEqual(expected);
});

it('released SCORM data survives new rules, levels and answer keys', async () => {
  // The SCORM code imports Vite virtual modules, so its tests run with Vitest inside the copy.
  expect(await next.runTests('test/released/scorm.test.ts')).toMatch(/[1-9]\d* passed, 0 failed/);
});

it('class runs keep their results', async () => {
  expect(serverFixture.desks.map(({ doubt, row }) => doubt ?? row?.outcome)).toEqual([
    'won',
    'running',
    'running',
    'running',
    'running',
  ]);
  expect(await instructor.desks(serverFixture.class.id)).toMatchObject(serverFixture.desks);
});

it('the administrator owns every class and exam session, and each has a gradebook', async () => {
  const list = async (api: InstructorClient) =>
    (await api.request<{ classes: readonly ClassRecord[] }>('GET', 'trainer/classes')).classes;
  expect(await list(instructor)).toEqual([serverFixture.sitting, serverFixture.class]);
  const gradesOf = async ({ id }: ClassRecord) =>
    (await instructor.request<Gradebook>('GET', `trainer/classes/${id}/gradebook`)).rows.map(
      ({ cells }) => cells[0]?.percent,
    );
  expect(await gradesOf(serverFixture.class)).toEqual([100, null, null, null, null]);
  expect(await gradesOf(serverFixture.sitting)).toEqual([87.7, 87.7, null]);
  const colleague = new InstructorClient(server.url);
  await colleague.signIn((await instructor.addInstructor('Nina')).password, 'Nina');
  expect(await list(colleague)).toEqual([]);
});

it('unfinished class runs continue, and each part is verified under its own rules', async () => {
  await inNextRelease('resumeClass', server.url, serverFixture);
  const gold = { doubt: null, score: { points: 100, medal: 'gold' } };
  expect(await instructor.desks(serverFixture.class.id)).toMatchObject([
    { name: 'Finished', row: serverFixture.desks[0]?.row, attempts: [{ ...gold, simVersion: 10 }] },
    { name: 'Running', attempts: [{ ...gold, simVersion: simVersion + 1 }] },
    { name: 'Offline', attempts: [{ ...gold, simVersion: simVersion + 1 }] },
    // The instructor's fault must not be injected again after the migration.
    {
      name: 'Faulted',
      attempts: [
        { doubt: null, faults: 1 },
        { doubt: null, faults: 1, simVersion: simVersion + 1 },
      ],
    },
    { name: 'Browser', doubt: null },
  ]);
});

it('an exam session keeps its results and certificates, and an unfinished lab can be resumed', async () => {
  expect(await points()).toEqual([877, 877, null]);
  expect((await resultOf('Graded')).evidence).toEqual(readJsonFixture('10/evidence-signed.json'));
  expect(await instructor.request('GET', `certificates/${serverFixture.certificateCode}`)).toMatchObject({
    isChanged: false,
    points: 877,
  });
  expect(await instructor.request('GET', 'key')).toEqual({ key: serverFixture.signingKey });
  await inNextRelease('resumeExam', server.url, serverFixture);
  expect(await points()).toEqual([877, 877, 877]);
});

it('withdrawing an unanswered question raises the score from 877 to 899', async () => {
  await instructor.request('POST', `trainer/exams/${serverFixture.sitting.id}/withdrawn`, {
    task: serverFixture.missedQuestion,
    why: 'Unclear',
  });
  expect(await points()).toEqual([899, 899, 899]);
});

it('genuine evidence still passes verification, and forged evidence still fails', async () => {
  const released = ['signed', 'unsigned'].map((name) =>
    readJsonFixture<ExamEvidence>(`10/evidence-${name}.json`),
  );
  const reissued = await Promise.all(
    ['Graded', 'Ungraded', 'Working'].map(async (name) => (await resultOf(name)).evidence),
  );
  const { checksum: _, signature, ...content } = readJsonFixture<ExamEvidence>('10/evidence-unsigned.json');
  const forged = { ...content, result: { ...content.result, points: 1000, isPassed: true } };
  const verdicts = await inNextRelease<string[]>('verifyEvidence', [
    ...released,
    ...reissued,
    { ...forged, signature, checksum: hashOf(forged) },
  ]);
  expect(
    verdicts.map((verdict) => verdict[0]),
    verdicts.join('\n'),
  ).toEqual(['0', '0', '0', '0', '0', '1']);
  expect(verdicts[4]).toContain(`Played with rules version 10, then ${simVersion + 1}`);
});

it.skipIf(process.platform === 'win32')(
  'the plaintext password is removed from the database file',
  async () => {
    await server.kill('SIGTERM');
    expect(readFileSync(join(next.folder, 'data/classes.db')).includes(serverFixture.password)).toBe(false);
  },
);
