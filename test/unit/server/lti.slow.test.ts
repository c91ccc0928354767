import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ClassRecord } from '#classroom';
import { DeskClient } from '../../support/class/desk-client.ts';
import { type LaunchChange, LtiPlatform } from '../../support/class/lti-platform.ts';
import { ServerProcess } from '../../support/class/server-process.ts';
import { Trainer } from '../../support/class/trainer.ts';
import { until } from '../../support/class/trial.ts';
import { freePort } from '../../support/serve-built-app.ts';

const CLAIM = 'https://purl.imsglobal.org/spec/lti/claim/';
/** At this time, one of two objectives is met, which earns half the maximum score without a medal. */
const PART_OF_IT = 30 * 60_000;
const SHARE = 34;

const folder = mkdtempSync(join(tmpdir(), 'cluster-room-lti-'));
let server: ServerProcess;
let platform: LtiPlatform;
let trainer: Trainer;

beforeAll(async () => {
  server = new ServerProcess(await freePort(), ['--data', folder]);
  platform = new LtiPlatform(await freePort(), `${server.url}/`);
  writeFileSync(join(folder, 'lti.json'), JSON.stringify(platform.settings()));
  await Promise.all([server.start(), platform.open()]);
  trainer = new Trainer(server.url);
  await trainer.logOn(server.password);
});

afterAll(async () => {
  await server.kill();
  await platform.close();
  rmSync(folder, { recursive: true, force: true });
});

/** Returns the class PIN and seat token for a successful launch, or the status and reason for a failure. */
async function endOf(launching: Promise<Response>): Promise<readonly string[]> {
  const response = await launching;
  const place = response.headers.get('location') ?? (await response.text());
  const [, pin = '', token = ''] = /#\/class\/(\d{6})\?seat=([\w-]+)$/.exec(place) ?? [];
  const [, problem = ''] = /#\/class\?problem=(\w+)/.exec(place) ?? [];
  return response.status === 303 ? [pin, token] : [String(response.status), problem];
}

async function sitDown(change: LaunchChange): Promise<DeskClient> {
  const [, token = ''] = await endOf(platform.launch(change));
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
    const asked = await platform.logIn();
    const { origin, pathname, searchParams } = new URL(asked.headers.get('location') ?? '');
    expect([asked.status, origin + pathname]).toEqual([303, `${platform.url}/auth`]);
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
    const [pin, token] = await endOf(platform.launch(anna));
    expect(await endOf(platform.launch(anna))).toEqual([pin, token]);
    const [otherPin, otherToken] = await endOf(platform.launch({ claims: { name: 'Anna', sub: 'b' } }));
    expect([otherPin, otherToken === token]).toEqual([pin, false]);
    const { classes } = await trainer.ask<{ classes: readonly ClassRecord[] }>('GET', 'trainer/classes');
    const made = classes.find((one) => one.pin === pin);
    expect(made?.settings).toMatchObject({
      title: 'Somebody else’s cluster',
      levelId: '06-somebody-elses-cluster',
    });
    const desks = await trainer.desks(made?.id ?? '');
    expect(desks.map(({ name }) => name)).toEqual(['Anna', 'Anna 2']);
  });

  it('assigns a number to an anonymous learner, who can then choose a name once', async () => {
    const own = link('nameless');
    const first = await sitDown({ claims: { ...own, sub: 'a' } });
    const [, token = ''] = await endOf(platform.launch({ claims: { ...own, sub: 'b', name: '\u202e' } }));
    const second = await DeskClient.open(server.url, token);
    expect([first.seat.name, second.seat.name]).toEqual(['#1', '#2']);
    const rename = async (name: string) => {
      const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
      const body = JSON.stringify({ name });
      return (await fetch(`${server.url}/class/seat/name`, { method: 'POST', headers, body })).status;
    };
    expect([await rename('#1'), await rename('Bo'), await rename('Cy')]).toEqual([409, 200, 409]);
    expect((await sitDown({ claims: { ...own, sub: 'b' } })).seat.name).toBe('Bo');
  });

  it.each<[string, string, LaunchChange]>([
    ['from an unknown platform', '403 unknownPlatform', { claims: { iss: 'https://elsewhere.test' } }],
    ['for another tool', '403 wrongAudience', { claims: { aud: 'another' } }],
    ['for several tools', '403 wrongAudience', { claims: { aud: ['cluster-room-1', 'b'], azp: 'b' } }],
    ['from another deployment', '403 wrongDeployment', { claims: { [`${CLAIM}deployment_id`]: '2' } }],
    ['signed with the wrong key', '401 wrongKey', { isForged: true }],
    ['that has expired', '401 old', { expires: '-2m' }],
    ['with an unknown state', '401 old', { state: '99999999999999.abc' }],
    ['with the wrong nonce', '401 old', { claims: { nonce: 'another' } }],
    ['of the wrong type', '400 malformed', { claims: { [`${CLAIM}message_type`]: 'LtiDeepLinkingRequest' } }],
    ['without a user ID', '400 noLearner', { claims: { sub: undefined } }],
    ['without a level', '404 noLevel', { claims: { [`${CLAIM}custom`]: undefined } }],
    ['with a path as level', '404 noLevel', { claims: { [`${CLAIM}custom`]: { level: '../levels' } } }],
  ])('%s is rejected', async (_, answer, change) => {
    expect((await endOf(platform.launch(change))).join(' ')).toBe(answer);
  });

  it('cannot be replayed and requires a signed token', async () => {
    const asked = new URL((await platform.logIn()).headers.get('location') ?? '').searchParams;
    const token = await platform.sign(asked.get('nonce') ?? '', {});
    const state = asked.get('state') ?? '';
    expect((await endOf(platform.post(token, state)))[0]).toMatch(/^\d{6}$/);
    expect(await endOf(platform.post(token, state))).toEqual(['401', 'old']);
    expect(await endOf(platform.post('', state))).toEqual(['400', 'malformed']);
    expect(await endOf(platform.logIn({ iss: 'https://elsewhere.test' }))).toEqual([
      '403',
      'unknownPlatform',
    ]);
    const [head = '', body = ''] = token.split('.');
    const unsigned = Buffer.from(JSON.stringify({ alg: 'none' })).toString('base64url');
    expect(await endOf(platform.post(`${unsigned}.${body}.`, state))).toEqual(['400', 'malformed']);
    expect(head).not.toBe(unsigned);
  });
});

describe('a grade', () => {
  it('is sent for a run that was won offline and immediately restarted', async () => {
    const [, token = ''] = await endOf(platform.launch({ claims: { ...link('anew'), sub: 'learner-8' } }));
    const first = await DeskClient.open(server.url, token);
    first.close();
    first.playSolution();
    const second = await DeskClient.open(server.url, token, first.desk.memoryAnew());
    second.work(1000);
    const scores = () => platform.scores.filter((score) => score.link === 'anew');
    await until(() => scores().length > 0 && second.isAllKept(), 'the score and the new run');
    second.close();
    expect(scores()).toMatchObject([{ activityProgress: 'Completed', scoreGiven: 100 }]);
    expect(second.desk.memory()).not.toHaveProperty('ended');
  });

  it('is based on the verified log and survives platform and server outages', async () => {
    const desk = await sitDown({ claims: { ...link('grade'), sub: 'learner-9' } });
    const scores = () => platform.scores.filter((score) => score.link === 'grade');
    platform.refuses = 503;
    desk.playSolution(PART_OF_IT);
    await until(() => platform.refused > 0, 'a rejected score');
    platform.refuses = 0;
    await until(() => scores().length === 1, 'the same score again');
    await platform.close();
    desk.playSolution();
    await until(() => desk.isAllKept(), 'the log');
    await server.kill();
    await server.start();
    await platform.open();
    await until(() => scores().length === 2, 'the last score');
    desk.close();
    const usual = { link: 'grade', userId: 'learner-9', scoreMaximum: 100, gradingProgress: 'FullyGraded' };
    expect(scores()).toMatchObject([
      { ...usual, activityProgress: 'InProgress', scoreGiven: SHARE },
      { ...usual, activityProgress: 'Completed', scoreGiven: 100 },
    ]);
    const [first = '', last = ''] = scores().map(({ timestamp }) => timestamp);
    expect(new Date(last).toISOString()).toBe(last);
    expect(last > first).toBe(true);
  });
});
