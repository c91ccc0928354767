import { describe, expect, it } from 'vitest';
import type { UndeliveredGrades } from '#classroom';
import { DAY_MS } from '#kernel';
import { isAllowedGradeUrl } from '../../../src/server/lti/platforms.ts';
import { attemptWith, LTI_LEVEL, setUpLti as setUp } from '../../support/class/lti-server.ts';

const ROLE = 'http://purl.imsglobal.org/vocab/lis/v2/';
const TEACHER = [`${ROLE}membership#Instructor`];

describe('a launch', () => {
  it('gives seats to learners only', async () => {
    const { launch, store } = await setUp();
    const users = {
      assistant: [`${ROLE}membership/Instructor#TeachingAssistant`, `${ROLE}institution/person#Student`],
      admin: [`${ROLE}system/person#Administrator`],
      observer: ['Mentor'],
      learner: [`${ROLE}membership#Learner`, `${ROLE}institution/person#Instructor`],
      unspecified: [],
    };
    for (const [name, roles] of Object.entries(users)) await launch(name, { roles });
    expect(await launch('teacher', { roles: TEACHER })).toEqual({
      instructor: expect.any(String),
      level: LTI_LEVEL,
      grades: 'ready',
      detail: '',
    });
    const seats = await store.database.all('select name from seats order by name');
    expect(seats.map((row) => row['name'])).toEqual(['learner', 'unspecified']);
  });

  it('works only in the browser that started it', async () => {
    const { platform, url } = await setUp();
    const { searchParams } = new URL((await platform.logIn()).headers.get('location') ?? '');
    const state = searchParams.get('state') ?? '';
    const token = await platform.sign(searchParams.get('nonce') ?? '', {});
    const [, proof = ''] = platform.cookies.get(state)?.split('=') ?? [];
    const post = async (origin: string, fields = {}) => {
      const body = new URLSearchParams({ id_token: token, state, ...fields });
      return (
        await fetch(`${url}lti/launch`, { method: 'POST', headers: { origin }, body, redirect: 'manual' })
      ).status;
    };
    const { origin } = new URL(url);
    expect(await post(platform.url)).toBe(401);
    expect(await post(platform.url, { proof })).toBe(401);
    expect(await post(origin, { proof: 'wrong' })).toBe(401);
    expect(await post(origin, { proof })).toBe(303);
  });

  it('logs a wrong issuer or client ID', async () => {
    const { platform, log } = await setUp();
    await platform.logIn({ iss: 'typo-1' });
    await platform.logIn({ iss: 'typo-1' });
    await platform.logIn({ client_id: 'typo-2' });
    await platform.launch({ claims: { iss: 'typo-3' } });
    await platform.launch({ claims: { aud: 'typo-4' } });
    expect(log).toEqual([1, 2, 3, 4].map((n) => expect.stringMatching(`"typo-${n}".*lti.json`)));
  });

  it('warns about a missing grade column or an unregistered grade host', async () => {
    const { launch, log, url } = await setUp();
    await launch('ada', { column: '' });
    expect(log).toEqual([expect.stringContaining('has no grade column')]);
    expect(await launch('t', { roles: TEACHER, column: '' })).toMatchObject({ grades: 'noColumn' });
    const host = new URL(url).origin;
    expect(await launch('t', { roles: TEACHER, host })).toMatchObject({ grades: 'gradeHost', detail: host });
  });
});

describe('a grade in Moodle', () => {
  it('arrives with the PEM key when the keyset is blocked, and the error is shown until then', async () => {
    const { platform, gradebook, launch, earn, poll, log, url } = await setUp();
    platform.blocksKeyset = true;
    await launch('ada');
    await earn('ada', 85);
    expect(log).toEqual([expect.stringMatching(/keyset URL is blocked.*key\.pem/)]);
    expect((await launch('t', { roles: TEACHER }))['detail']).toContain('keyset URL is blocked');
    for (let day = 0; day < 6; day++) await poll(DAY_MS);
    platform.pem = await (await fetch(`${url}lti/key.pem`)).text();
    await launch('t', { roles: TEACHER });
    await poll();
    expect(gradebook.cell('first', 'ada').grade).toBe(85);
  });

  it('stops being retried after repeated rejections and is resent after the next launch', async () => {
    const { platform, gradebook, launch, earn, poll, log } = await setUp();
    gradebook.unenrolled.add('ada');
    await launch('ada');
    await earn('ada', 85);
    for (let day = 0; day < 8; day++) await poll(DAY_MS);
    expect(platform.rejectionCount).toBe(4);
    expect(log.at(-1)).toMatch(/User cannot be graded.*open the link/);
    gradebook.unenrolled.clear();
    await launch('ada');
    await poll();
    expect(gradebook.cell('first', 'ada').grade).toBe(85);
  });

  it('is no longer sent for a teacher who already has a seat', async () => {
    const { platform, launch, earn } = await setUp();
    await launch('t');
    await launch('t', { roles: TEACHER });
    await earn('t', 100);
    expect(platform.scores).toEqual([]);
  });

  it.each([
    ['best', 100],
    ['first', 70],
    ['latest', 85],
    [undefined, 85],
  ])('follows the rule %s', async (rule, grade) => {
    const { gradebook, launch, earn } = await setUp();
    await launch('ada', { custom: { level: LTI_LEVEL, rule } });
    for (const points of [70, 100, 85]) await earn('ada', points);
    expect(gradebook.cell('first', 'ada').grade).toBe(grade);
  });

  it('is recomputed for the whole class when the rule of the link changes', async () => {
    const { gradebook, launch, earn, poll } = await setUp();
    await launch('ada');
    for (const points of [100, 70]) await earn('ada', points);
    await launch('t', { roles: TEACHER, custom: { level: LTI_LEVEL, rule: 'best' } });
    await poll();
    expect(gradebook.cell('first', 'ada').grade).toBe(100);
  });

  it('is recomputed if the rule changes while it is being computed', async () => {
    const { gradebook, launch, earn, poll, verifications } = await setUp();
    await launch('ada');
    await earn('ada', 100);
    verifications.mockImplementationOnce(async () => {
      await launch('t', { roles: TEACHER, custom: { level: LTI_LEVEL, rule: 'best' } });
      return [attemptWith(1, [100, true]), attemptWith(2, [70, true])];
    });
    await earn('ada', 70);
    await poll();
    expect(gradebook.cell('first', 'ada').grade).toBe(100);
  });

  it('fills a re-created column for the whole class', async () => {
    const { gradebook, launch, earn, poll } = await setUp();
    for (const name of ['ada', 'bob']) await launch(name);
    await earn('ada', 85);
    await earn('bob', 34, false);
    await launch('ada', { column: 'second' });
    await poll();
    expect(['ada', 'bob'].map((name) => gradebook.cell('second', name).grade)).toEqual([85, 34]);
  });

  it("is not blocked by another learner's locked grade", async () => {
    const { gradebook, launch, earn } = await setUp();
    gradebook.locked.add('ada');
    for (const name of ['ada', 'bob']) await launch(name).then(() => earn(name, 70));
    expect(gradebook.cell('first', 'bob').grade).toBe(70);
  });
});

describe('an undelivered grade', () => {
  async function setUpCourse() {
    const setup = await setUp('canvas');
    for (const name of ['ada', 'bob']) await setup.launch(name, { course: 'c1' });
    const course = (await setup.store.classes()).find(({ kind }) => kind === 'course');
    const { trainer } = setup.server;
    const path = `trainer/classes/${course?.id}`;
    const list = async () => (await trainer.request<UndeliveredGrades>('GET', `${path}/undelivered`)).grades;
    const resend = () => trainer.request('POST', `${path}/resend`, {}).then(() => setup.poll());
    return { ...setup, list, resend };
  }

  it('is listed with the reason until the instructor resends it', async () => {
    const { gradebook, earn, poll, list, resend } = await setUpCourse();
    gradebook.allowedAttempts = 1;
    await earn('ada', 70);
    expect(await list()).toEqual([]);
    await earn('ada', 100);
    for (const waitMs of [10_000, 3_600_000]) await poll(waitMs);
    expect(await list()).toMatchObject([
      {
        name: 'ada',
        points: 100,
        problem: { kind: 'rejected', detail: expect.stringMatching(/No attempts/) },
      },
    ]);
    gradebook.allowedAttempts = 2;
    await resend();
    expect(gradebook.cell('first', 'ada')).toMatchObject({ grade: 100, attempts: 2 });
    expect(await list()).toEqual([]);
  });

  it('is counted on the launch page of a link that has no course', async () => {
    const { platform, launch, earn } = await setUp('canvas');
    const launchAsTeacher = () => launch('t', { roles: ['Instructor'] });
    await launch('ada');
    expect(await launchAsTeacher()).not.toHaveProperty('undelivered');
    platform.rejectionStatus = 422;
    await earn('ada', 70);
    expect(await launchAsTeacher()).toMatchObject({ undelivered: '1' });
  });

  it('is listed for every learner while the platform is unavailable', async () => {
    const { platform, earn, poll, list, resend } = await setUpCourse();
    platform.rejectionStatus = 503;
    await earn('ada', 70);
    for (let retries = 0; retries < 3; retries++) await poll(60_000);
    await earn('bob', 85);
    expect((await list()).map(({ name, problem }) => [name, problem.kind])).toEqual([
      ['ada', 'failed'],
      ['bob', 'failed'],
    ]);
    platform.rejectionStatus = 0;
    await resend();
    expect(await list()).toEqual([]);
  });
});

describe('a grade in Canvas', () => {
  it('counts for unfinished work, but uses no attempt until the run has ended', async () => {
    const { gradebook, launch, earn } = await setUp('canvas');
    gradebook.allowedAttempts = 1;
    await launch('ada');
    await earn('ada', 34, false);
    expect(gradebook.cell('first', 'ada')).toMatchObject({ grade: 34, attempts: 0 });
    await earn('ada', 100);
    expect(gradebook.cell('first', 'ada')).toMatchObject({ grade: 100, attempts: 1 });
  });

  it('completes a Complete/Incomplete assignment only if it is above 0', async () => {
    const { gradebook, launch, earn } = await setUp('canvas');
    gradebook.isPassFail = true;
    for (const [name, points] of Object.entries({ ada: 0, bob: 20 }))
      await launch(name).then(() => earn(name, points));
    expect(['ada', 'bob'].map((name) => gradebook.cell('first', name).grade)).toEqual([0, 100]);
  });

  it('uses no attempt when the rule of the link changes', async () => {
    const { gradebook, launch, earn, poll } = await setUp('canvas');
    gradebook.allowedAttempts = 1;
    await launch('ada', { custom: { level: LTI_LEVEL, rule: 'first' } });
    for (const points of [70, 100, 85]) await earn('ada', points);
    for (const [rule, grade] of Object.entries({ best: 100, latest: 85, first: 70 })) {
      await launch('t', { roles: TEACHER, custom: { level: LTI_LEVEL, rule } });
      await poll();
      expect(gradebook.cell('first', 'ada')).toMatchObject({ grade, attempts: 1 });
    }
  });

  it.each([1, 2])('keeps its submission time when it is retried with a limit of %i', async (limit) => {
    const { platform, gradebook, launch, earn, poll } = await setUp('canvas');
    gradebook.allowedAttempts = limit;
    await launch('ada');
    const submittedAt = new Date().toISOString();
    platform.losesResponses = true;
    await earn('ada', 100);
    // The browser stays open and reports its state again.
    await earn('ada', 100);
    platform.losesResponses = false;
    await poll(DAY_MS);
    expect(platform.scores).toHaveLength(2);
    expect(gradebook.cell('first', 'ada')).toMatchObject({ grade: 100, attempts: 1, submittedAt });
  });

  it("can be sent to the institution's domain for cloud-hosted Canvas", () => {
    const allows = (login: string, host: string) =>
      isAllowedGradeUrl(
        { issuer: 'i', clientId: 'c', deployments: [], login, token: login, keys: login },
        host,
      );
    expect(allows('https://sso.canvaslms.com/api', 'https://school.instructure.com/api')).toBe(true);
    expect(allows('https://sso.canvaslms.com/api', 'https://school.instructure.com.example.test')).toBe(
      false,
    );
    expect(allows('https://moodle.test', 'https://school.instructure.com')).toBe(false);
  });
});
