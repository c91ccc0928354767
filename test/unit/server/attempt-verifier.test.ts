import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { Desk, gradingRules, selectCountedAttempt } from '#classroom';
import { createSession } from '#session';
import { isLabSeat } from '../../../src/server/classes/class-kinds.ts';
import { AttemptVerifier } from '../../../src/server/lab/attempt-verifier.ts';
import { RunVerifier } from '../../../src/server/verifier/run-verifier.ts';
import { ReplayError } from '../../../src/server/verifier/verifier-process.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { pollUntil } from '../../support/class/crash-test.ts';
import { DeskClient, type StoredSeat } from '../../support/class/desk-client.ts';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import { InProcessVerifier, startTestServer, type TestServer } from '../../support/class/test-server.ts';

let server: TestServer;
beforeAll(async () => {
  server = await startTestServer();
});
afterAll(() => server.close());

async function takeSeat(options: Parameters<InstructorClient['createClass']>[0] = {}) {
  const { id, pin } = await server.trainer.createClass(options);
  const { token } = await server.trainer.request<{ token: string }>('POST', 'join', { pin, name: 'Anna' });
  const client = await DeskClient.open(server.url, token);
  onTestFinished(() => client.close());
  return { id, token, client, attempts: async () => (await server.trainer.desks(id))[0]?.attempts };
}

it('keeps every attempt and its scheduled fault, even if the trainee restarts twice while offline', async () => {
  const { id, token, client, attempts } = await takeSeat();
  const fault = { type: 'injectFault', fault: 'power', target: { kind: 'node', node: 'NODE1' } } as const;
  await server.trainer.sendCommand(id, { id: 'fault', to: 'all', at: 0, do: fault });
  await pollUntil(() => client.desk.getSavedState().have === 1, 'the fault');
  client.close();
  client.simulateActivity(120_000);
  const { session } = client.desk;
  const second = new Desk(createSession(session), client.desk.getRestartState(), () => {}, Date.now);
  const third = await DeskClient.open(server.url, token, second.getRestartState());
  onTestFinished(() => third.close());
  third.simulateActivity(1000);
  const { lostUserMs } = session.report();
  expect(lostUserMs).toBeGreaterThan(0);
  await expect.poll(attempts, { timeout: 20_000 }).toMatchObject([
    { attempt: 1, doubt: null, faults: 1, row: { now: 120_000, lostUserMs } },
    { attempt: 2, doubt: null, faults: 1, row: { now: 0 } },
    { attempt: 3, doubt: null, faults: 1, row: { now: 1000 } },
  ]);
  expect(await server.trainer.request('GET', `trainer/seats/${client.seat.id}/attempts/1`)).toMatchObject({
    entries: session.log(),
  });
});

it('stores a result without an instructor watching, and does not replay it after a restart', async () => {
  const { client } = await takeSeat();
  client.playSolution();
  const gold = [{ attempt: 1, score: { points: 100, medal: 'gold' } }];
  await expect
    .poll(() => server.store.results.ofSeat(client.seat.id), { timeout: 20_000 })
    .toMatchObject(gold);
  const verifier = new InProcessVerifier();
  const verifierSpy = vi.spyOn(verifier, 'request');
  const state = (await server.store.state(client.seat.id)) ?? expect.fail();
  const seat = await server.store.seatBy('id', client.seat.id);
  if (!isLabSeat(seat)) expect.fail();
  expect(await new AttemptVerifier(server.store, verifier, console).verifyThrough(seat, state)).toMatchObject(
    gold,
  );
  expect(verifierSpy).not.toHaveBeenCalled();
});

it.each([
  ['a wrong hash', { hash: '0123456789abcdef' }, 'hash'],
  ['rules older than its class', { simVersion: 9 }, 'rules'],
  ['rules from a later release', { simVersion: 999 }, 'rules'],
])('flags a run with %s and gives it no score', async (_, change, why) => {
  const { client, attempts } = await takeSeat();
  const news = client.desk.nextUpdate.bind(client.desk);
  client.desk.nextUpdate = (ack) => ({ ...news(ack), ...change });
  client.playSolution();
  await pollUntil(() => client.isFullyAcknowledged(), 'the log');
  expect(await attempts()).toMatchObject([{ doubt: { why }, score: null }]);
  expect(await server.store.results.ofSeat(client.seat.id)).toEqual([]);
});

it('flags an attempt on which the engine throws, and keeps the earlier grade under every rule', async () => {
  const { client, token, attempts } = await takeSeat();
  client.playSolution();
  await expect.poll(() => server.store.results.ofSeat(client.seat.id), { timeout: 20_000 }).toHaveLength(1);
  client.close();
  const verify = vi.spyOn(RunVerifier.prototype, 'verify').mockRejectedValue(new ReplayError('broken'));
  onTestFinished(() => verify.mockRestore());
  const second = await DeskClient.open(server.url, token, client.desk.getRestartState());
  onTestFinished(() => second.close());
  second.playSolution();
  await expect.poll(attempts, { timeout: 20_000 }).toMatchObject([
    { attempt: 1, doubt: null, score: { points: 100 } },
    { attempt: 2, doubt: { why: 'rules' }, score: null },
  ]);
  for (const rule of gradingRules)
    expect(selectCountedAttempt((await attempts()) ?? [], rule)?.attempt).toBe(1);
});

it('serves each class its own id, texts and solution, even when the level hashes are equal', async () => {
  const level = getBuiltInLevel('28-the-red-light');
  const versions = [
    level,
    { ...level, id: 'own.copy' },
    { ...level, texts: { en: { ...level.texts['en'], title: 'Edited' } } },
    { ...level, reference: level.reference.slice(1) },
  ];
  const seats = [];
  for (const version of versions) seats.push(await takeSeat({ levelId: version.id, level: { ...version } }));
  const served = await Promise.all(
    seats.map(({ token }) =>
      new InstructorClient(server.url).setToken(token).request<StoredSeat>('GET', 'seat'),
    ),
  );
  expect(served.map((seat) => seat.level)).toMatchObject(
    versions.map(({ id, texts, reference }) => ({ id, texts, reference })),
  );
  expect(await server.trainer.request('GET', `trainer/levels/${level.hash}`)).toMatchObject({
    hash: level.hash,
  });
});

it('logs a failed write, and stores the entries when the browser resends them', async () => {
  const failing = vi.spyOn(server.store, 'addChunks').mockRejectedValueOnce(new Error('disk full'));
  const { client, attempts } = await takeSeat();
  client.simulateActivity(1000);
  await pollUntil(() => client.isFullyAcknowledged(), 'the log');
  failing.mockRestore();
  expect(server.log.join()).toMatch(/"level":"error".*disk full.*Progress could not be saved/);
  expect(await attempts()).toMatchObject([{ doubt: null, row: { now: 1000 } }]);
});

it('the live overview does not wait for a slow verification, but the complete one does', async () => {
  const { id, client, attempts } = await takeSeat();
  client.simulateActivity(1000);
  await pollUntil(() => client.isFullyAcknowledged(), 'the log');
  let release = () => {};
  const slow = vi.spyOn(server.store, 'pastStates').mockReturnValueOnce(
    new Promise((resolve) => {
      release = () => resolve([]);
    }),
  );
  onTestFinished(() => slow.mockRestore());
  const complete = attempts();
  expect(await server.trainer.desks(id, '?live')).toMatchObject([{ isVerifying: true, row: null }]);
  release();
  expect(await complete).toMatchObject([{ doubt: null, row: { now: 1000 } }]);
});
