import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { ClassRecord, DeskOverview, Gradebook } from '#classroom';
import { simVersion as currentSimVersion } from '#domain';
import type { ExamEvidence, HostedExamResult } from '#exam';
import { hashOf } from '#kernel';
import { InstructorClient } from '../support/class/instructor-client.ts';
import type { ServerFixture } from './fixture-types.ts';
import { readJsonFixture } from './fixtures.ts';
import type { NextRelease } from './next-release/next-release.ts';
import type { UpgradedServer } from './upgraded-server.ts';

/** The data of a release, opened by this release or by the simulated one. */
export interface Upgrade {
  /** The rules version that recorded the data. */
  readonly release: string;
  readonly center: ServerFixture;
  /** The rules version that opens the data. */
  readonly simVersion: number;
  /** Available once the tests have started. */
  readonly server: UpgradedServer;
  /** Acts as the browsers of the release that opens the data. */
  readonly call: NextRelease['call'];
}

const readEvidence = ({ release }: Upgrade, name: string) =>
  readJsonFixture<ExamEvidence>(`${release}/evidence-${name}.json`);

/** The recorded session is still open, so its candidates see only their scores. */
async function fetchEvidence({ server, center }: Upgrade, name: string): Promise<ExamEvidence> {
  const { candidates } = await server.instructor.getExamSession(center.sitting.id);
  const path = `trainer/candidates/${candidates.find((one) => one.name === name)?.id}/result`;
  const { evidence } = await server.instructor.request<HostedExamResult>('GET', path);
  const candidate = new InstructorClient(server.url).setToken(center.tokens[name] ?? '');
  expect(await candidate.request('GET', 'exam/score')).toMatchObject({ points: evidence.result.points });
  return evidence;
}

async function fetchPoints({ server, center }: Upgrade) {
  const { candidates } = await server.instructor.getExamSession(center.sitting.id);
  return candidates.map(({ points }) => points);
}

/** The end of an unfinished attempt is not stored. It is the time of the desk's last message before a verification. */
function withoutProvisionalEnd(desk: DeskOverview): object {
  const last = desk.attempts?.at(-1);
  if (last?.row?.outcome !== 'running') return desk;
  const { endedAt: _, ...unfinished } = last;
  return { ...desk, attempts: [...desk.attempts.slice(0, -1), unfinished] };
}

/** Checks the results of the recorded class and exam session. */
export function checkCenterResults(upgrade: Upgrade): void {
  const { center } = upgrade;
  const signed = readEvidence(upgrade, 'signed');
  const { points } = signed.result;

  it('keeps the results of class runs', async () => {
    const outcomes = center.desks.map(({ doubt, row }) => doubt ?? row?.outcome);
    expect(outcomes).toEqual(['won', 'running', 'running', 'running', 'running']);
    const desks = await upgrade.server.instructor.desks(center.class.id);
    expect(desks).toMatchObject(center.desks.map(withoutProvisionalEnd));
  });

  it('keeps exam results, evidence, certificates and the signing key', async () => {
    const { instructor } = upgrade.server;
    expect(await fetchPoints(upgrade)).toEqual([points, points, null]);
    expect(await fetchEvidence(upgrade, 'Graded')).toEqual(signed);
    const certificate = await instructor.request('GET', `certificates/${center.certificateCode}`);
    expect(certificate).toMatchObject({ isChanged: false, points });
    expect(await instructor.request('GET', 'key')).toEqual({ key: center.signingKey });
  });

  it('lets only the administrator see the class and the exam session, and each has a gradebook', async () => {
    const { instructor, url } = upgrade.server;
    const list = async (api: InstructorClient) =>
      (await api.request<{ classes: readonly ClassRecord[] }>('GET', 'trainer/classes')).classes;
    expect(await list(instructor)).toEqual(expect.arrayContaining([center.sitting, center.class]));
    const gradesOf = async ({ id }: ClassRecord) =>
      (await instructor.request<Gradebook>('GET', `trainer/classes/${id}/gradebook`)).rows.map(
        ({ cells }) => cells[0]?.percent,
      );
    // Since rules version 12, a restart ends an attempt.
    const restarted = Number(upgrade.release) < 12 ? null : 0;
    expect(await gradesOf(center.class)).toEqual([100, null, null, restarted, null]);
    expect(await gradesOf(center.sitting)).toEqual([points / 10, points / 10, null]);
    const colleague = new InstructorClient(url);
    await colleague.signIn((await instructor.addInstructor('Nina')).password, 'Nina');
    expect(await list(colleague)).toEqual([]);
  });
}

/** Completes the recorded class runs and exam, and then stops the server. */
export function checkUnfinishedCenterWork(upgrade: Upgrade): void {
  const { release, center, simVersion, call } = upgrade;
  const { points } = readEvidence(upgrade, 'signed').result;

  it('continues unfinished class runs, and verifies each part under its own rules', async () => {
    const { url, instructor } = upgrade.server;
    await call('resumeClass', url, release);
    const gold = { doubt: null, score: { points: 100, medal: 'gold' } };
    expect(await instructor.desks(center.class.id)).toMatchObject([
      { name: 'Finished', row: center.desks[0]?.row, attempts: [{ ...gold, simVersion: Number(release) }] },
      { name: 'Running', attempts: [{ ...gold, simVersion }] },
      { name: 'Offline', attempts: [{ ...gold, simVersion }] },
      // The instructor's fault must not be injected again after the migration.
      {
        name: 'Faulted',
        attempts: [
          { doubt: null, faults: 1 },
          { doubt: null, faults: 1, simVersion },
        ],
      },
      { name: 'Browser', doubt: null },
    ]);
  });

  it('resumes an unfinished exam lab, and raises every score when an unanswered question is withdrawn', async () => {
    const { url, instructor } = upgrade.server;
    await call('resumeExam', url, release);
    expect(await fetchPoints(upgrade)).toEqual([points, points, points]);
    const withdrawal = { task: center.missedQuestion, why: 'Unclear' };
    await instructor.request('POST', `trainer/exams/${center.sitting.id}/withdrawn`, withdrawal);
    const [raised, ...others] = await fetchPoints(upgrade);
    expect(raised).toBeGreaterThan(points);
    expect(others).toEqual([raised, raised]);
  });

  // `user-data.slow.test.ts` verifies all released evidence under the current rules.
  if (simVersion > currentSimVersion)
    it('accepts genuine evidence and rejects forged evidence', async () => {
      const unsigned = readEvidence(upgrade, 'unsigned');
      const reissued = await Promise.all(['Ungraded', 'Working'].map((name) => fetchEvidence(upgrade, name)));
      const { checksum: _, signature, ...content } = unsigned;
      const changed = { ...content, result: { ...content.result, points: 1000, isPassed: true } };
      const forged = { ...changed, signature, checksum: hashOf(changed) } as ExamEvidence;
      const outputs = await call('verifyEvidence', [forged, unsigned, ...reissued], center.signingKey);
      expect(outputs.map(([exitCode]) => exitCode).join(''), outputs.join('\n')).toBe('1000');
      expect(outputs.at(-1)).toContain(`Played with rules version ${release}, then ${simVersion}`);
    });

  it.skipIf(process.platform === 'win32')('leaves no plaintext password in the database file', async () => {
    const { process: server, data } = upgrade.server;
    await server.kill('SIGTERM');
    expect(readFileSync(join(data, 'classes.db')).includes(center.password)).toBe(false);
  });
}
