import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import WebSocket from 'ws';
import { simVersion } from '#domain';
import { type ClassServer, ClassStore, createClassServer, openSqlite, VerifierProcess } from '#server';
import { pollUntil } from '../../support/class/crash-test.ts';
import { DeskClient } from '../../support/class/desk-client.ts';
import { InstructorClient } from '../../support/class/instructor-client.ts';

let store: ClassStore;
let server: ClassServer;
let url: string;
let trainer: InstructorClient;

beforeAll(async () => {
  store = await ClassStore.open(openSqlite(':memory:'));
  server = await createClassServer({
    createScormPackage: async () => null,
    store,
    verifier: new VerifierProcess('never asked'),
    serveFile: (_, response) => response.end(),
    levels: { ids: () => [], load: () => null },
    exams: {
      exams: () => [],
      getQuestionBank: () => expect.unreachable(),
      level: () => null,
      validateQuestion: async () => null,
    },
    report: (error) => expect.unreachable(error.message),
  });
  url = await server.app.listen({ host: '127.0.0.1', port: 0 });
  trainer = new InstructorClient(url);
  await trainer.signIn(server.password);
});

afterAll(() => server.close());

/** Opens a WebSocket. `next` resolves with the next message or the close code. */
function openConnection() {
  const socket = new WebSocket(`${url.replace('http', 'ws')}/class/line`);
  const received: string[] = [];
  socket.on('message', (data) => received.push(String(data)));
  socket.on('close', (code) => received.push(`closed ${code}`));
  const opened = new Promise((done) => socket.on('open', done));
  return {
    say: async (message: object) => {
      await opened;
      socket.send(JSON.stringify(message));
    },
    next: async () => {
      await pollUntil(() => received.length > 0, 'an answer');
      return received.shift() ?? '';
    },
    close: () => socket.terminate(),
  };
}

it('closes the older connection to a seat and rejects its messages', async () => {
  const { pin } = await trainer.createClass();
  const { token } = await trainer.request<{ token: string }>('POST', 'join', { pin, name: 'Anna' });
  const hello = { t: 'hello', token, have: 0, simVersion };
  const log = (node: string) => ({
    t: 'log',
    attempt: 1,
    from: 1,
    have: 0,
    now: 0,
    hash: null,
    hints: 0,
    isHandRaised: false,
    isLent: false,
    entries: [{ seq: 1, at: 0, actor: 'trainee:1', command: { type: 'pauseNode', node } }],
  });
  const [older, newer] = [openConnection(), openConnection()];
  for (const connection of [older, newer]) {
    await connection.say(hello);
    expect(await connection.next()).toContain('welcome');
  }
  expect(await older.next()).toBe('{"t":"over","why":"elsewhere"}');
  await older.say(log('OLDER'));
  expect(await older.next()).toBe('closed 1008');
  await newer.say(log('NEWER'));
  expect(await newer.next()).toBe('{"t":"kept","attempt":1,"seq":1}');
  newer.close();
});

it('delivers an instructor command after a database read error by making desks reconnect', async () => {
  const classRecord = await trainer.createClass();
  const client = await DeskClient.join(trainer, url, classRecord.pin, 'Bert');
  client.simulateActivity(1000);
  await pollUntil(() => client.isFullyAcknowledged(), 'the connection');
  const read = vi.spyOn(store, 'commandsAfter').mockRejectedValueOnce(new Error('Database unavailable'));
  await trainer.sendCommand(classRecord.id, { id: 'a', to: 'all', at: null, say: 'Hello' });
  await pollUntil(() => client.desk.getSavedState().have === 1, 'the instructor command');
  expect(client.traffic.outages).toHaveLength(1);
  read.mockRestore();
  client.close();
});
