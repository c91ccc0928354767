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

/** Sends messages on a new WebSocket and resolves with the first reply or the close code. */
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

describe("other trainees' data", () => {
  it('is inaccessible with no token, an invalid token or a trainee token', async () => {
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

describe('desk message', () => {
  it.each([
    ['not JSON', '{'],
    ['of an unknown type', '{"t":"order"}'],
    ['a log sent before the handshake', JSON.stringify({ t: 'log' })],
    ['over the message size limit', JSON.stringify({ t: 'hello', token: 'x'.repeat(70_000) })],
    ['over the WebSocket payload limit', 'x'.repeat(500_000)],
  ])('is rejected if it is %s', async (_, text) => {
    expect(await sayOnLine(text)).toMatch(/^closed 10(08|09)$/);
  });
});

it.each([
  ['an empty name', { name: ' ' }],
  ['a name that is too long', { name: 'x'.repeat(41) }],
  ['a right-to-left override in the name', { name: 'a\u202eb' }],
  ['a nonnumeric PIN', { pin: '12345a' }],
])('rejects a join request with %s', async (_, change) => {
  const own = new Trainer(server.url);
  expect(await refusal(own.ask('POST', 'join', { pin: made.pin, name: 'A', ...change }))).toBe(
    '400 malformed',
  );
});

it('rejects a class whose level is missing or invalid', async () => {
  const level = { id: 'x', hash: '0123456789abcdef', setup: {}, objectives: [], texts: {} };
  expect(await refusal(trainer.makeClass({ levelId: 'x', level }))).toBe('400 noLevel');
  expect(await refusal(trainer.makeClass({ levelId: '../x', level: undefined }))).toBe('404 noLevel');
  mkdirSync(join(folder, 'levels', 'broken'), { recursive: true });
  writeFileSync(join(folder, 'levels', 'broken', 'level.yaml'), 'id: [');
  expect(await refusal(trainer.makeClass({ levelId: 'broken', level: undefined }))).toBe('400 brokenLevel');
});

it('deduplicates instructor commands and deletes a class with all its data', async () => {
  const other = await trainer.makeClass();
  const order = { id: 'once', to: 'all', at: null, say: 'Hello' } as const;
  const [first, second] = [await trainer.order(other.id, order), await trainer.order(other.id, order)];
  expect(second).toEqual(first);
  expect(await trainer.orders(other.id)).toHaveLength(1);
  const client = await DeskClient.sitDown(trainer, server.url, other.pin, 'Dora');
  await until(() => client.desk.memory().have === 1, 'the instructor command');
  await trainer.ask('DELETE', `trainer/classes/${other.id}`);
  await until(() => client.over === 'removed', 'the end of the class');
  expect(await refusal(trainer.desks(other.id))).toBe('404 noClass');
  expect(await refusal(trainer.order(other.id, { ...order, id: 'late' }))).toBe('404 noClass');
});

it('allows withdrawing only a scheduled command in the same class', async () => {
  const { id } = await trainer.makeClass();
  const give = (name: string, rest: object) => trainer.order(id, { id: name, to: 'all', at: null, ...rest });
  await give('planned', { at: 60_000, say: 'Later' });
  await give('at-once', { say: 'Now' });
  expect(await refusal(give('a', { withdraw: 2 }))).toBe('400 malformed');
  expect(await refusal(give('b', { withdraw: 3 }))).toBe('400 malformed');
  expect(await give('c', { withdraw: 1 })).toEqual({ n: 3 });
});

it('keeps the seat when a trainee rejoins with the same name and token, and creates one for a new name', async () => {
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

// This test must run last because it leaves the client address rate-limited.
it('rate-limits incorrect PINs but not correct ones', async () => {
  const own = new Trainer(server.url);
  const join = (pin: string, name: string) => refusal(own.ask('POST', 'join', { pin, name }));
  for (let right = 0; right < 30; right++) expect(await join(made.pin, `Right ${right}`)).toBe('nothing');
  const wrong = String((Number(made.pin) + 1) % 1_000_000).padStart(6, '0');
  const answers = new Set<string>();
  for (let tries = 0; tries < 25; tries++) answers.add(await join(wrong, 'Wrong'));
  expect([...answers]).toEqual(['403 wrongPin', '429 tooManyTries']);
});
