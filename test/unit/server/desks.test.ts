import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import WebSocket from 'ws';
import { simVersion } from '#domain';
import { type ClassServer, ClassStore, JudgeProcess, makeClassServer, openSqlite } from '#server';
import { DeskClient } from '../../support/class/desk-client.ts';
import { Trainer } from '../../support/class/trainer.ts';
import { until } from '../../support/class/trial.ts';

let store: ClassStore;
let server: ClassServer;
let url: string;
let trainer: Trainer;

beforeAll(async () => {
  store = await ClassStore.open(openSqlite(':memory:'));
  server = await makeClassServer({
    store,
    judge: new JudgeProcess('never asked'),
    serveFile: (_, response) => response.end(),
    levels: { ids: () => [], load: () => null },
    exams: {
      exams: () => [],
      stockOf: () => expect.unreachable(),
      level: () => null,
      prove: async () => null,
    },
    report: (error) => expect.unreachable(error.message),
  });
  url = await server.app.listen({ host: '127.0.0.1', port: 0 });
  trainer = new Trainer(url);
  await trainer.logOn(server.password);
});

afterAll(() => server.close());

/** Opens a WebSocket. `next` resolves with the next message or the close code. */
function callServer() {
  const socket = new WebSocket(`${url.replace('http', 'ws')}/class/line`);
  const heard: string[] = [];
  socket.on('message', (data) => heard.push(String(data)));
  socket.on('close', (code) => heard.push(`closed ${code}`));
  const opened = new Promise((done) => socket.on('open', done));
  return {
    say: async (message: object) => {
      await opened;
      socket.send(JSON.stringify(message));
    },
    next: async () => {
      await until(() => heard.length > 0, 'an answer');
      return heard.shift() ?? '';
    },
    close: () => socket.terminate(),
  };
}

it('closes the older connection to a seat and rejects its messages', async () => {
  const { pin } = await trainer.makeClass();
  const { token } = await trainer.ask<{ token: string }>('POST', 'join', { pin, name: 'Anna' });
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
  const [older, newer] = [callServer(), callServer()];
  for (const line of [older, newer]) {
    await line.say(hello);
    expect(await line.next()).toContain('welcome');
  }
  expect(await older.next()).toBe('{"t":"over","why":"elsewhere"}');
  await older.say(log('OLDER'));
  expect(await older.next()).toBe('closed 1008');
  await newer.say(log('NEWER'));
  expect(await newer.next()).toBe('{"t":"kept","attempt":1,"seq":1}');
  newer.close();
});

it('delivers an instructor command after a database read error by making desks reconnect', async () => {
  const made = await trainer.makeClass();
  const client = await DeskClient.sitDown(trainer, url, made.pin, 'Bert');
  client.work(1000);
  await until(() => client.isAllKept(), 'the connection');
  const read = vi.spyOn(store, 'ordersAfter').mockRejectedValueOnce(new Error('Database unavailable'));
  await trainer.order(made.id, { id: 'a', to: 'all', at: null, say: 'Hello' });
  await until(() => client.desk.memory().have === 1, 'the instructor command');
  expect(client.traffic.outages).toHaveLength(1);
  read.mockRestore();
  client.close();
});
