import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import WebSocket from 'ws';
import type { ClassRecord } from '#classroom';
import { simVersion } from '#domain';
import { pollUntil } from '../../support/class/crash-test.ts';
import { DeskClient } from '../../support/class/desk-client.ts';
import { InstructorClient, RejectedRequestError } from '../../support/class/instructor-client.ts';
import { ServerProcess } from '../../support/class/server-process.ts';
import { findFreePort } from '../../support/free-port.ts';

const folder = mkdtempSync(join(tmpdir(), 'cluster-room-class-'));
let server: ServerProcess;
let trainer: InstructorClient;
let classRecord: ClassRecord;

beforeAll(async () => {
  server = new ServerProcess(await findFreePort(), ['--data', folder]);
  await server.start();
  trainer = new InstructorClient(server.url);
  await trainer.signIn(server.password);
  classRecord = await trainer.createClass();
});

afterAll(async () => {
  await server.kill();
  rmSync(folder, { recursive: true, force: true });
});

const rejectionOf = (work: Promise<unknown>) =>
  work.then(
    () => 'nothing',
    (error: unknown) =>
      error instanceof RejectedRequestError ? `${error.status} ${error.message}` : String(error),
  );

/** Sends messages on a new WebSocket and resolves with the first reply or the close code. */
function sendOnNewSocket(...texts: readonly string[]): Promise<string> {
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
    const { token } = await trainer.request<{ token: string }>('POST', 'join', {
      pin: classRecord.pin,
      name: 'Cleo',
    });
    const paths = [`classes/${classRecord.id}/desks`, 'classes', `classes/${classRecord.id}/orders`];
    for (const own of ['', 'wrong', token])
      for (const path of paths) {
        const headers = { authorization: `Bearer ${own}` };
        const response = await fetch(`${server.url}/class/trainer/${path}`, { headers });
        expect([path, response.status]).toEqual([path, 403]);
      }
    const headers = { authorization: 'Bearer somebody-elses' };
    expect((await fetch(`${server.url}/class/seat`, { headers })).status).toBe(404);
    const hello = { t: 'hello', token: 'somebody-elses', have: 0, simVersion };
    expect(await sendOnNewSocket(JSON.stringify(hello))).toBe('{"t":"over","why":"unknown"}');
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
    expect(await sendOnNewSocket(text)).toMatch(/^closed 10(08|09)$/);
  });
});

it.each([
  ['an empty name', { name: ' ' }],
  ['a name that is too long', { name: 'x'.repeat(41) }],
  ['a right-to-left override in the name', { name: 'a\u202eb' }],
  ['a nonnumeric PIN', { pin: '12345a' }],
])('rejects a join request with %s', async (_, change) => {
  const own = new InstructorClient(server.url);
  expect(await rejectionOf(own.request('POST', 'join', { pin: classRecord.pin, name: 'A', ...change }))).toBe(
    '400 malformed',
  );
});

it('rejects a class whose level is missing or invalid', async () => {
  const level = { id: 'x', hash: '0123456789abcdef', setup: {}, objectives: [], texts: {} };
  expect(await rejectionOf(trainer.createClass({ levelId: 'x', level }))).toBe('400 noLevel');
  expect(await rejectionOf(trainer.createClass({ levelId: '../x', level: undefined }))).toBe('404 noLevel');
  mkdirSync(join(folder, 'levels', 'broken'), { recursive: true });
  writeFileSync(join(folder, 'levels', 'broken', 'level.yaml'), 'id: [');
  expect(await rejectionOf(trainer.createClass({ levelId: 'broken', level: undefined }))).toBe(
    '400 brokenLevel',
  );
});

it('deduplicates instructor commands and deletes a class with all its data', async () => {
  const other = await trainer.createClass();
  const order = { id: 'once', to: 'all', at: null, say: 'Hello' } as const;
  const [first, second] = [
    await trainer.sendCommand(other.id, order),
    await trainer.sendCommand(other.id, order),
  ];
  expect(second).toEqual(first);
  expect(await trainer.listCommands(other.id)).toHaveLength(1);
  const client = await DeskClient.join(trainer, server.url, other.pin, 'Dora');
  await pollUntil(() => client.desk.getSavedState().have === 1, 'the instructor command');
  await trainer.request('DELETE', `trainer/classes/${other.id}`);
  await pollUntil(() => client.over === 'removed', 'the end of the class');
  expect(await rejectionOf(trainer.desks(other.id))).toBe('404 noClass');
  expect(await rejectionOf(trainer.sendCommand(other.id, { ...order, id: 'late' }))).toBe('404 noClass');
});

it('allows withdrawing only a scheduled command in the same class', async () => {
  const { id } = await trainer.createClass();
  const sendCommand = (name: string, rest: object) =>
    trainer.sendCommand(id, { id: name, to: 'all', at: null, ...rest });
  await sendCommand('planned', { at: 60_000, say: 'Later' });
  await sendCommand('at-once', { say: 'Now' });
  expect(await rejectionOf(sendCommand('a', { withdraw: 2 }))).toBe('400 malformed');
  expect(await rejectionOf(sendCommand('b', { withdraw: 3 }))).toBe('400 malformed');
  expect(await sendCommand('c', { withdraw: 1 })).toEqual({ n: 3 });
});

it('keeps the seat when a trainee rejoins with the same name and token, and creates one for a new name', async () => {
  const { pin } = await trainer.createClass();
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
  const own = new InstructorClient(server.url);
  const join = (pin: string, name: string) => rejectionOf(own.request('POST', 'join', { pin, name }));
  for (let right = 0; right < 30; right++)
    expect(await join(classRecord.pin, `Right ${right}`)).toBe('nothing');
  const wrong = String((Number(classRecord.pin) + 1) % 1_000_000).padStart(6, '0');
  const answers = new Set<string>();
  for (let tries = 0; tries < 25; tries++) answers.add(await join(wrong, 'Wrong'));
  expect([...answers]).toEqual(['403 wrongPin', '429 tooManyTries']);
});
