import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ClassRecord, Gradebook } from '#classroom';
import type { HostedExamResult } from '#exam';
import { runClusterRoomCli } from '../../src/cli/run.ts';
import { Candidate } from '../support/class/candidate.ts';
import { compiledProgram } from '../support/class/compiled-program.ts';
import { runEvidenceCommand } from '../support/class/evidence-command.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { LtiPlatform } from '../support/class/lti-platform.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { questionBank } from '../support/class/test-server.ts';
import { findFreePort } from '../support/serve-built-app.ts';
import { readFixture, readJsonFixture } from './fixtures.ts';
import { finishLab } from './resume-runs.ts';
import type { CourseFixture, ServerFixture } from './server-fixture.ts';
import { setClockTo } from './upgraded-server.ts';

const center = readJsonFixture<ServerFixture>('11/center.json');
const fixture = readJsonFixture<CourseFixture>('11/courses.json');

/** The LMS's URL identifies its users and courses, so the mock must listen on the recorded port. */
const LMS_PORT = 18265;
const POLLING = { timeout: 60_000 };
const [RUNNING_LAB, RUNNING_QUIZ] = [2, 3];

/** The ways to put the released data into an empty data folder. */
const SOURCES = {
  database: (data: string) => writeFileSync(join(data, 'classes.db'), readFixture('11/classes.db')),
  backup: async (data: string) => {
    const args = ['class', 'restore', join(import.meta.dirname, '11/center.backup'), '--data', data];
    expect(await runClusterRoomCli(args, { line() {}, error: expect.fail })).toBe(0);
  },
};

describe.each(Object.entries(SOURCES))('the %s of release 265d97c9', (_, fillDataFolder) => {
  let data: string;
  let server: ServerProcess;
  let lms: LtiPlatform;
  let instructor: InstructorClient;

  beforeAll(async () => {
    data = mkdtempSync(join(tmpdir(), 'cluster-room-course-upgrade-'));
    await fillDataFolder(data);
    const program = [...setClockTo(center.recordedAt), await compiledProgram()];
    server = new ServerProcess(await findFreePort(), ['--data', data], program);
    lms = new LtiPlatform(LMS_PORT, `${server.url}/`);
    writeFileSync(join(data, 'lti.json'), JSON.stringify(lms.settings()));
    await lms.open();
    await server.start();
    instructor = new InstructorClient(server.url);
    await instructor.signIn(center.password);
  });

  afterAll(async () => {
    await server?.kill();
    await lms?.close();
    rmSync(data, { recursive: true });
  });

  async function gradeOf({ id }: ClassRecord, name: string, activity: number) {
    const { rows } = await instructor.request<Gradebook>('GET', `trainer/classes/${id}/gradebook`);
    return rows.find((row) => row.name === name)?.cells[activity]?.percent;
  }

  it('keeps the class list, gradebooks, homework deadlines, course review and plan', async () => {
    for (const [path, response] of Object.entries(fixture.responses))
      expect(await instructor.request('GET', path), path).toMatchObject(response);
  });

  it('keeps class results, exam evidence and certificates', async () => {
    expect(await instructor.desks(center.class.id)).toMatchObject(center.desks);
    const candidate = new InstructorClient(server.url).setToken(center.tokens['Graded'] ?? '');
    const { evidence } = await candidate.request<HostedExamResult>('GET', 'exam/result');
    expect(evidence).toEqual(readJsonFixture('11/evidence-signed.json'));
    expect(await instructor.request('GET', `certificates/${center.certificateCode}`)).toMatchObject({
      isChanged: false,
    });
  });

  it('grades a lab that was running', async () => {
    await finishLab(server.url, fixture.lab);
    await expect.poll(() => gradeOf(fixture.course, 'Anna', RUNNING_LAB), POLLING).toBe(100);
  });

  it('grades a quiz that was running', async () => {
    const candidate = new Candidate(server.url, 'Jörg').setToken(fixture.quizToken);
    await candidate.begin();
    await candidate.answerAll(1000, questionBank().items);
    await candidate.act(2000, { act: 'finish' });
    await expect.poll(() => gradeOf(fixture.course, 'Jörg', RUNNING_QUIZ), POLLING).toBe(100);
  });

  it('sends the grade of a running LTI lab to the LMS', async () => {
    await finishLab(server.url, fixture.ltiLab);
    await expect
      .poll(() => lms.scores, POLLING)
      .toContainEqual(expect.objectContaining({ userId: 'Running', scoreGiven: 100 }));
  });

  it('previews the new grading rules without changing anything, and then switches to them', async () => {
    const { id } = fixture.course;
    const read = (path: string) => instructor.request<Gradebook>('GET', `trainer/${path}`);
    const before = await read(`classes/${id}/gradebook`);
    const preview = await read(`courses/${id}/grading/preview`);
    // Anna's case has no diagnosis, and the missing grades in open activities no longer count.
    expect([before, preview].map(({ rows }) => rows.map(({ total }) => total))).toEqual([
      [0, 79.3, 32.9],
      [0, 91.6, 41.2],
    ]);
    expect(await read(`classes/${id}/gradebook`)).toEqual(before);
    await instructor.request('POST', `trainer/courses/${id}/grading`, { version: 2 });
    expect(await read(`classes/${id}/gradebook`)).toMatchObject({
      activities: preview.activities,
      rows: preview.rows,
    });
  });

  it('leads each LTI link to the same class and seat', async () => {
    for (const { claims, hash } of fixture.launches) {
      const response = await lms.launch({ claims });
      expect(response.headers.get('location') ?? (await response.text())).toContain(hash);
    }
  });
});

it.each(['signed', 'unsigned', 'continued'])('%s evidence from release 265d97c9 is valid', async (name) => {
  const key = name === 'signed' ? center.signingKey : undefined;
  expect(await runEvidenceCommand(readJsonFixture(`11/evidence-${name}.json`), key)).toMatch(/^0 /);
});
