import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type ScoreReport, simVersion } from '#domain';
import type { Evidence, HeldResult } from '#exam';
import { hashOf } from '#kernel';
import type { SaveFile } from '#session';
import type { ServerProcess } from '../support/class/server-process.ts';
import { Trainer } from '../support/class/trainer.ts';
import { jsonFixture } from './fixtures.ts';
import { NextRelease } from './next-release.ts';
import { savedLevels } from './saved-runs.ts';
import { center, startUpgradedServer } from './upgraded-server.ts';

let next: NextRelease;
let server: ServerProcess;
let trainer: Trainer;

beforeAll(async () => {
  next = new NextRelease();
  server = await startUpgradedServer(next);
  trainer = new Trainer(server.url);
  await trainer.logOn(center.password.toUpperCase());
});

afterAll(async () => {
  await server?.kill();
  next.remove();
});

const inNextRelease = <T>(name: string, ...args: readonly unknown[]) =>
  next.call<T>('test/released/resume-runs.ts', name, ...args);
const resultOf = (name: string) =>
  new Trainer(server.url).takeToken(center.tokens[name] ?? '').ask<HeldResult>('GET', 'exam/result');
const points = async () =>
  (await trainer.sitting(center.sitting.id)).candidates.map((candidate) => candidate.points);

it('the simulated release changes the downtime, medal and level hash of a new run', async () => {
  const { levelId, levelHash, report } = jsonFixture<SaveFile>('10/06-somebody-elses-cluster.end.json');
  const changed = await inNextRelease<ScoreReport & { levelHash: string }>('playNewRun', levelId);
  expect([report?.medal, changed.medal]).toEqual(['gold', 'silver']);
  expect(changed.lostUserMs).not.toBe(report?.lostUserMs);
  expect(changed.levelHash).not.toBe(levelHash);
});

it('finished saves keep their reports, and unfinished ones keep their level and medal criteria', async () => {
  const expected = savedLevels('10').map((id) => {
    const { report, levelHash } = jsonFixture<SaveFile>(`10/${id}.end.json`);
    return { id, report, levelHash, medal: report?.medal };
  });
  expect(await inNextRelease('resumeSaves')).toEqual(expected);
});

it('class runs keep their results', async () => {
  expect(center.desks.map(({ doubt, row }) => doubt ?? row?.outcome)).toEqual([
    'won',
    'running',
    'running',
    'running',
    'running',
  ]);
  expect(await trainer.desks(center.class.id)).toMatchObject(center.desks);
});

it('unfinished class runs continue, and each part is verified under its own rules', async () => {
  await inNextRelease('resumeClass', server.url, center);
  const gold = { doubt: null, score: { points: 100, medal: 'gold' } };
  expect(await trainer.desks(center.class.id)).toMatchObject([
    { name: 'Finished', row: center.desks[0]?.row, attempts: [{ ...gold, simVersion: 10 }] },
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
  expect((await resultOf('Graded')).evidence).toEqual(jsonFixture('10/evidence-signed.json'));
  expect(await trainer.ask('GET', `certificates/${center.certificateCode}`)).toMatchObject({
    isChanged: false,
    points: 877,
  });
  expect(await trainer.ask('GET', 'key')).toEqual({ key: center.signingKey });
  await inNextRelease('resumeExam', server.url, center);
  expect(await points()).toEqual([877, 877, 877]);
});

it('withdrawing an unanswered question raises the score from 877 to 899', async () => {
  await trainer.ask('POST', `trainer/exams/${center.sitting.id}/withdrawn`, {
    task: center.missedQuestion,
    why: 'Unclear',
  });
  expect(await points()).toEqual([899, 899, 899]);
});

it('genuine evidence still passes verification, and forged evidence still fails', async () => {
  const released = ['signed', 'unsigned'].map((name) => jsonFixture<Evidence>(`10/evidence-${name}.json`));
  const reissued = await Promise.all(
    ['Graded', 'Ungraded', 'Working'].map(async (name) => (await resultOf(name)).evidence),
  );
  const { checksum: _, signature, ...content } = jsonFixture<Evidence>('10/evidence-unsigned.json');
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
    expect(readFileSync(join(next.folder, 'data/classes.db')).includes(center.password)).toBe(false);
  },
);
