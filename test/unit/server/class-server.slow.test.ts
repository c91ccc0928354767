import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import WebSocket from 'ws';
import type { ClassRecord } from '#classroom';
import { simVersion } from '#domain';
import { DeskClient } from '../../support/class/desk-client.ts';
import { ServerProcess } from '../../support/class/server-process.ts';
import { Refused, Trainer } from '../../support/class/trainer.ts';
import { until } from '../../support/class/trial.ts';
import { freePort } from '../../support/serve-built-app.ts';

const folder = mkdtempSync(join(tmpdir(), 'cluster-room-class-'));
let server: ServerProcess;
let trainer: Trainer;
let made: ClassRecord;

beforeAll(async () => {
  server = new ServerProcess(await freePort(), ['--data', folder]);
  await server.start();
  trainer = new Trainer(server.url);
  await trainer.logOn(server.password);
  made = await trainer.makeClass();
});

afterAll(async () => {
  await server.kill();
  rmSync(folder, { recursive: true, force: true });
});

const refusal = (work: Promise<unknown>) =>
  work.then(
    () => 'nothing',
    (error: unknown) => (error instanceof Refused ? `${error.status} ${error.message}` : String(error)),
  );

/** Says something on a new line; gives what comes back until the server hangs up or has answered. */
function sayOnLine(...texts: readonly string[]): Promise<string> {
  const socket = new WebSocket(`${server.url.replace('http', 'ws')}/class/line`);
  return new Promise((done) => {
    socket.on('open', () => {
      for (const text of texts) socket.send(text);
    });
    socket.on('message', (data) => {
      socket.terminate();
      done(String(data));
    });
    socket.on('close', (code) => done(`closed ${code}`));
    socket.on('error', () => {});
  });
}

describe('other people’s rooms', () => {
  it('are closed to whoever has no token, a wrong one, or that of a seat', async () => {
    const { token } = await trainer.ask<{ token: string }>('POST', 'join', { pin: made.pin, name: 'Cleo' });
    const paths = [`classes/${made.id}/desks`, 'classes', `classes/${made.id}/orders`];
    for (const own of ['', 'wrong', token])
      for (const path of paths) {
        const headers = { authorization: `Bearer ${own}` };
        const response = await fetch(`${server.url}/class/trainer/${path}`, { headers });
        expect([path, response.status]).toEqual([path, 403]);
      }
    const headers = { authorization: 'Bearer somebody-elses' };
    expect((await fetch(`${server.url}/class/seat`, { headers })).status).toBe(404);
    const hello = { t: 'hello', token: 'somebody-elses', have: 0, simVersion };
    expect(await sayOnLine(JSON.stringify(hello))).toBe('{"t":"over","why":"unknown"}');
  });
});

describe('what a desk sends', () => {
  it.each([
    ['no JSON', '{'],
    ['another message', '{"t":"order"}'],
    ['a log before a greeting', JSON.stringify({ t: 'log' })],
    ['more than a message holds', JSON.stringify({ t: 'hello', token: 'x'.repeat(70_000) })],
    ['more than a line takes', 'x'.repeat(500_000)],
  ])('is refused when it is %s', async (_, text) => {
    expect(await sayOnLine(text)).toMatch(/^closed 10(08|09)$/);
  });
});

it.each([
  ['an empty name', { name: ' ' }],
  ['a name that is too long', { name: 'x'.repeat(41) }],
  ['a name that writes backwards', { name: 'a\u202eb' }],
  ['a number with letters', { pin: '12345a' }],
])('nobody sits down with %s', async (_, change) => {
  const own = new Trainer(server.url);
  expect(await refusal(own.ask('POST', 'join', { pin: made.pin, name: 'A', ...change }))).toBe(
    '400 malformed',
  );
});

it('a level that no room can be made of is refused', async () => {
  const level = { id: 'x', hash: '0123456789abcdef', setup: {}, objectives: [], texts: {} };
  expect(await refusal(trainer.makeClass({ levelId: 'x', level }))).toBe('400 noLevel');
  expect(await refusal(trainer.makeClass({ levelId: '../x', level: undefined }))).toBe('404 noLevel');
  mkdirSync(join(folder, 'levels', 'broken'), { recursive: true });
  writeFileSync(join(folder, 'levels', 'broken', 'level.yaml'), 'id: [');
  expect(await refusal(trainer.makeClass({ levelId: 'broken', level: undefined }))).toBe('400 brokenLevel');
});

it('the same order given twice counts once, and a class is gone with all of its data', async () => {
  const other = await trainer.makeClass();
  const order = { id: 'once', to: 'all', at: null, say: 'Hello' } as const;
  const [first, second] = [await trainer.order(other.id, order), await trainer.order(other.id, order)];
  expect(second).toEqual(first);
  expect(await trainer.orders(other.id)).toHaveLength(1);
  const client = await DeskClient.sitDown(trainer, server.url, other.pin, 'Dora');
  await until(() => client.desk.memory().have === 1, 'the order');
  await trainer.ask('DELETE', `trainer/classes/${other.id}`);
  await until(() => client.over === 'removed', 'the end of the class');
  expect(await refusal(trainer.desks(other.id))).toBe('404 noClass');
  expect(await refusal(trainer.order(other.id, { ...order, id: 'late' }))).toBe('404 noClass');
});

it('only a planned order of the same class can be taken back', async () => {
  const { id } = await trainer.makeClass();
  const give = (name: string, rest: object) => trainer.order(id, { id: name, to: 'all', at: null, ...rest });
  await give('planned', { at: 60_000, say: 'Later' });
  await give('at-once', { say: 'Now' });
  expect(await refusal(give('a', { withdraw: 2 }))).toBe('400 malformed');
  expect(await refusal(give('b', { withdraw: 3 }))).toBe('400 malformed');
  expect(await give('c', { withdraw: 1 })).toEqual({ n: 3 });
});

it('who comes back with his own name and token keeps his seat, and under another name gets another', async () => {
  const { pin } = await trainer.makeClass();
  const join = async (name: string, token: string) => {
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
    const body = JSON.stringify({ pin, name });
    const response = await fetch(`${server.url}/class/join`, { method: 'POST', headers, body });
    return (await response.json()) as { readonly token: string; readonly isTaken: boolean };
  };
  const { token } = await join('Ed', '');
  expect(await join('ED', token)).toEqual({ token, isTaken: false });
  expect(await join('Ed', '')).toMatchObject({ isTaken: true });
  expect((await join('Flo', token)).token).not.toBe(token);
});

// Last, since this address has to wait from then on.
it('classes are not found by trying numbers: wrong ones make an address wait, right ones never', async () => {
  const own = new Trainer(server.url);
  const join = (pin: string, name: string) => refusal(own.ask('POST', 'join', { pin, name }));
  for (let right = 0; right < 30; right++) expect(await join(made.pin, `Right ${right}`)).toBe('nothing');
  const wrong = String((Number(made.pin) + 1) % 1_000_000).padStart(6, '0');
  const answers = new Set<string>();
  for (let tries = 0; tries < 25; tries++) answers.add(await join(wrong, 'Wrong'));
  expect([...answers]).toEqual(['403 wrongPin', '429 tooManyTries']);
});
