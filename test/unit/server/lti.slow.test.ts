import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ClassRecord } from '#classroom';
import { pollUntil } from '../../support/class/crash-test.ts';
import { DeskClient } from '../../support/class/desk-client.ts';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import { type LaunchOverrides, LtiPlatform } from '../../support/class/lti-platform.ts';
import { ServerProcess } from '../../support/class/server-process.ts';
import { findFreePort } from '../../support/free-port.ts';

const CLAIM = 'https://purl.imsglobal.org/spec/lti/claim/';
/** At this time, one of two objectives is met, which earns half the maximum score without a medal. */
const PARTIAL_RUN_MS = 30 * 60_000;
const PARTIAL_SCORE = 23.8;
/** The level is a case, and its reference solution gives no diagnosis. */
const GOLD_SCORE = 70;

const folder = mkdtempSync(join(tmpdir(), 'cluster-room-lti-'));
let server: ServerProcess;
let platform: LtiPlatform;
let trainer: InstructorClient;

beforeAll(async () => {
  server = new ServerProcess(await findFreePort(), ['--data', folder]);
  platform = new LtiPlatform(await findFreePort(), `${server.url}/`);
  writeFileSync(join(folder, 'lti.json'), JSON.stringify(platform.settings()));
  await Promise.all([server.start(), platform.open()]);
  trainer = new InstructorClient(server.url);
  await trainer.signIn(server.password);
});

afterAll(async () => {
  await server.kill();
  await platform.close();
  rmSync(folder, { recursive: true, force: true });
});

/** Returns the class PIN and seat token for a successful launch, or the status and reason for a failure. */
async function launchResult(launching: Promise<Response>): Promise<readonly string[]> {
  const response = await launching;
  const place = response.headers.get('location') ?? (await response.text());
  const [, pin = '', token = ''] = /#\/class\/(\d{6})\?seat=([\w-]+)$/.exec(place) ?? [];
  const [, problem = ''] = /#\/class\?problem=(\w+)/.exec(place) ?? [];
  return response.status === 303 ? [pin, token] : [String(response.status), problem];
}

async function launchDesk(change: LaunchOverrides): Promise<DeskClient> {
  const [, token = ''] = await launchResult(platform.launch(change));
  return DeskClient.open(server.url, token);
}

const link = (id: string) => ({
  [`${CLAIM}resource_link`]: { id },
  'https://purl.imsglobal.org/spec/lti-ags/claim/endpoint': {
    lineitem: `${platform.url}/items/${id}?type=3`,
  },
});

describe('a launch', () => {
  it('redirects to the platform with a valid OpenID Connect request', async () => {
    const login = await platform.logIn();
    const { origin, pathname, searchParams } = new URL(login.headers.get('location') ?? '');
    expect([login.status, origin + pathname]).toEqual([303, `${platform.url}/auth`]);
    expect(Object.fromEntries(searchParams)).toMatchObject({
      of: 'tool',
      scope: 'openid',
      response_type: 'id_token',
      response_mode: 'form_post',
      prompt: 'none',
      client_id: platform.clientId,
      login_hint: 'hint 7',
      lti_message_hint: 'link',
      redirect_uri: `${server.url}/lti/launch`,
    });
  });

  it("assigns each learner a persistent seat in the link's class", async () => {
    const anna = { claims: { name: 'Anna', sub: 'a' } };
    const [pin, token] = await launchResult(platform.launch(anna));
    expect(await launchResult(platform.launch(anna))).toEqual([pin, token]);
    const [otherPin, otherToken] = await launchResult(
      platform.launch({ claims: { name: 'Anna', sub: 'b' } }),
    );
    expect([otherPin, otherToken === token]).toEqual([pin, false]);
    const { classes } = await trainer.request<{ classes: readonly ClassRecord[] }>('GET', 'trainer/classes');
    const classRecord = classes.find((one) => one.pin === pin);
    expect(classRecord?.settings).toMatchObject({
      title: 'Somebody else’s cluster',
      levelId: '06-somebody-elses-cluster',
    });
    const desks = await trainer.desks(classRecord?.id ?? '');
    expect(desks.map(({ name }) => name)).toEqual(['Anna', 'Anna 2']);
  });

  it('assigns a number to an anonymous learner, who can then choose a name once', async () => {
    const own = link('nameless');
    const first = await launchDesk({ claims: { ...own, sub: 'a' } });
    const [, token = ''] = await launchResult(
      platform.launch({ claims: { ...own, sub: 'b', name: '\u202e' } }),
    );
    const second = await DeskClient.open(server.url, token);
    expect([first.seat.name, second.seat.name]).toEqual(['#1', '#2']);
    const rename = async (name: string) => {
      const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
      const body = JSON.stringify({ name });
      return (await fetch(`${server.url}/class/seat/name`, { method: 'POST', headers, body })).status;
    };
    expect([await rename('#1'), await rename('Bo'), await rename('Cy')]).toEqual([409, 200, 409]);
    expect((await launchDesk({ claims: { ...own, sub: 'b' } })).seat.name).toBe('Bo');
  });

  it.each<[string, string, LaunchOverrides]>([
    ['from an unknown platform', '403 unknownPlatform', { claims: { iss: 'https://elsewhere.test' } }],
    ['for another tool', '403 wrongAudience', { claims: { aud: 'another' } }],
    ['for several tools', '403 wrongAudience', { claims: { aud: ['cluster-room-1', 'b'], azp: 'b' } }],
    ['from another deployment', '403 wrongDeployment', { claims: { [`${CLAIM}deployment_id`]: '2' } }],
    ['signed with the wrong key', '401 wrongKey', { isForged: true }],
    ['that has expired', '401 old', { expires: '-2m' }],
    ['with an unknown state', '401 old', { state: '99999999999999.abc' }],
    ['with the wrong nonce', '401 old', { claims: { nonce: 'another' } }],
    ['of the wrong type', '400 malformed', { claims: { [`${CLAIM}message_type`]: 'LtiDeepLinkingRequest' } }],
    ['with an unknown exam', '404 noExam', { claims: { [`${CLAIM}custom`]: { exam: 'none' } } }],
    ['with an unknown rule', '400 wrongRule', { claims: { [`${CLAIM}custom`]: { rule: 'mean' } } }],
    ['without a user ID', '400 noLearner', { claims: { sub: undefined } }],
    ['without a level', '404 noLevel', { claims: { [`${CLAIM}custom`]: undefined } }],
    ['with a path as level', '404 noLevel', { claims: { [`${CLAIM}custom`]: { level: '../levels' } } }],
  ])('%s is rejected', async (_, answer, change) => {
    expect((await launchResult(platform.launch(change))).join(' ')).toBe(answer);
  });

  it('cannot be replayed and requires a signed token', async () => {
    const login = new URL((await platform.logIn()).headers.get('location') ?? '').searchParams;
    const token = await platform.sign(login.get('nonce') ?? '', {});
    const state = login.get('state') ?? '';
    expect((await launchResult(platform.post(token, state)))[0]).toMatch(/^\d{6}$/);
    expect(await launchResult(platform.post(token, state))).toEqual(['401', 'old']);
    expect(await launchResult(platform.post('', state))).toEqual(['400', 'malformed']);
    expect(await launchResult(platform.logIn({ iss: 'https://elsewhere.test' }))).toEqual([
      '403',
      'unknownPlatform',
    ]);
    const [head = '', body = ''] = token.split('.');
    const unsigned = Buffer.from(JSON.stringify({ alg: 'none' })).toString('base64url');
    expect(await launchResult(platform.post(`${unsigned}.${body}.`, state))).toEqual(['400', 'malformed']);
    expect(head).not.toBe(unsigned);
  });
});

describe('a grade', () => {
  it('is sent for a run that was won offline and immediately restarted', async () => {
    const [, token = ''] = await launchResult(
      platform.launch({ claims: { ...link('anew'), sub: 'learner-8' } }),
    );
    const first = await DeskClient.open(server.url, token);
    first.close();
    first.playSolution();
    const second = await DeskClient.open(server.url, token, first.desk.getRestartState());
    second.simulateActivity(1000);
    const scores = () => platform.scores.filter((score) => score.link === 'anew');
    await pollUntil(() => scores().length > 0 && second.isFullyAcknowledged(), 'the score and the new run');
    second.close();
    expect(scores()).toMatchObject([{ activityProgress: 'Completed', scoreGiven: GOLD_SCORE }]);
    expect(second.desk.getSavedState()).not.toHaveProperty('ended');
  });

  it('is based on the verified log and survives platform and server outages', async () => {
    const desk = await launchDesk({ claims: { ...link('grade'), sub: 'learner-9' } });
    const scores = () => platform.scores.filter((score) => score.link === 'grade');
    platform.rejectionStatus = 503;
    desk.playSolution(PARTIAL_RUN_MS);
    await pollUntil(() => platform.rejectionCount > 0, 'a rejected score');
    platform.rejectionStatus = 0;
    await pollUntil(() => scores().length === 1, 'the same score again');
    await platform.close();
    desk.playSolution();
    await pollUntil(() => desk.isFullyAcknowledged(), 'the log');
    await server.kill();
    await server.start();
    await platform.open();
    await pollUntil(() => scores().length === 2, 'the last score');
    desk.close();
    const common = { link: 'grade', userId: 'learner-9', scoreMaximum: 100, gradingProgress: 'FullyGraded' };
    expect(scores()).toMatchObject([
      { ...common, activityProgress: 'InProgress', scoreGiven: PARTIAL_SCORE },
      { ...common, activityProgress: 'Completed', scoreGiven: GOLD_SCORE },
    ]);
    const [first = '', last = ''] = scores().map(({ timestamp }) => timestamp);
    expect(new Date(last).toISOString()).toBe(last);
    expect(last > first).toBe(true);
  });
});
