import { expect, it, onTestFinished, vi } from 'vitest';
import { CONTROL_LEASE_MS, Desk, OFFLINE_AFTER_MS } from '#classroom';
import { ms } from '#kernel';
import { createSession } from '#session';
import { ControlLeases } from '../../../src/server/desk/control-leases.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { DeskClient } from '../../support/class/desk-client.ts';
import { outcomeOf, startTestServer } from '../../support/class/test-server.ts';

async function startClass() {
  const server = await startTestServer();
  onTestFinished(() => server.close());
  const { id, pin } = await server.trainer.createClass();
  const join = async (name: string, playedMs: number) => {
    const client = await DeskClient.join(server.trainer, server.url, pin, name);
    onTestFinished(() => client.close());
    client.simulateActivity(playedMs);
    await expect.poll(() => client.isFullyAcknowledged()).toBe(true);
    return client;
  };
  return { ...server, id, pin, join };
}

it('records the recipients’ simulated time with an immediate message', async () => {
  const { trainer, id, join } = await startClass();
  const [, , cleo] = [await join('Anna', 60_000), await join('Bert', 120_000), await join('Cleo', 900_000)];
  await trainer.sendCommand(id, { id: 'a', to: 'all', at: null, say: 'Everyone' });
  await trainer.sendCommand(id, { id: 'b', to: [cleo.seat.id], at: null, say: 'Only Cleo' });
  await trainer.sendCommand(id, { id: 'c', to: 'all', at: 5, say: 'Scheduled' });
  expect((await trainer.listCommands(id)).map(({ sentAt }) => sentAt)).toEqual([120_000, 900_000, undefined]);
});

const fault = { type: 'injectFault', fault: 'dns', target: { kind: 'cluster' } } as const;

it('rejects a command that no desk could run, and does not store it', async () => {
  const { trainer, id } = await startClass();
  const command = { id: 'a', to: 'all', at: null, do: { ...fault, target: 7 } as never } as const;
  expect(await outcomeOf(trainer.sendCommand(id, command))).toMatch(/malformed/);
  expect(await trainer.listCommands(id)).toEqual([]);
});

const listReceived = ({ session }: Desk) =>
  session.log().flatMap(({ actor, command }) => (actor === 'instructor' ? command.type : []));
const waitForCommands = (count: number, ...clients: readonly DeskClient[]) =>
  expect.poll(() => clients.every(({ desk }) => desk.getSavedState().have === count)).toBe(true);

it('an immediate fault survives an undo, but reaches no later attempt and no latecomer', async () => {
  const { trainer, id, join, url, pin, store } = await startClass();
  const anna = await join('Anna', 60_000);
  // Bert is still reading the briefing.
  const bert = await DeskClient.join(trainer, url, pin, 'Bert');
  onTestFinished(() => bert.close());
  await expect.poll(() => store.state(bert.seat.id)).not.toBeNull();
  await trainer.sendCommand(id, { id: 'a', to: 'all', at: null, do: fault });
  const late = await join('Cleo', 60_000);
  await waitForCommands(1, anna, bert, late);
  const { desk } = anna;
  const reopen = (saved = desk.getSavedState(), session = createSession(desk.session)) =>
    new Desk(session, saved, () => {}, Date.now);
  const undone = reopen(desk.getSavedState(), desk.session.fork(ms(1000)));
  const desks = [desk, bert.desk, undone, reopen(desk.getRestartState('free')), late.desk];
  expect(desks.map((one) => listReceived(one).length)).toEqual([1, 1, 1, 0, 0]);
  expect(JSON.stringify(desk.getSavedState().orders)).not.toContain(bert.seat.id);
  const request = { seats: [anna.seat.id, late.seat.id] };
  const { playing, faults } = await trainer.request<{ playing: string[]; faults: object[] }>(
    'POST',
    `trainer/classes/${id}/faults`,
    request,
  );
  expect([playing, faults.length > 0]).toEqual([['Anna', 'Cleo'], true]);
});

it('an immediate fault reaches neither the run that replaces a removed one nor a run that is restored', async () => {
  const { trainer, url, store } = await startClass();
  const course = await CourseClient.create(trainer, ['01-first-cluster']);
  const [lab = ''] = course.activities;
  await course.setState(0, 'open');
  const anna = await CourseTrainee.join(url, course.record.pin, 'Anna');
  const enter = async () => {
    const client = await DeskClient.open(url, (await anna.enter(lab)).token, {
      orders: [],
      have: 0,
      restarts: 0,
    });
    onTestFinished(() => client.close());
    await expect.poll(() => store.state(client.seat.id), { timeout: 10_000 }).not.toBeNull();
    return client;
  };
  const removed = await enter();
  await trainer.sendCommand(lab, { id: 'a', to: 'all', at: null, do: fault });
  await waitForCommands(1, removed);
  await trainer.request('DELETE', `trainer/seats/${removed.seat.id}`);
  const fresh = await enter();
  await waitForCommands(1, fresh);
  expect([removed, fresh].map(({ desk }) => listReceived(desk))).toEqual([['injectFault'], []]);
  await trainer.sendCommand(lab, { id: 'b', to: 'all', at: null, do: fault });
  await waitForCommands(2, fresh);
  await trainer.request('POST', `trainer/classes/${lab}/history/1/restore`, {});
  const restored = await enter();
  await waitForCommands(2, restored);
  const listOrders = ({ desk }: DeskClient) => desk.getSavedState().orders.map(({ id }) => id);
  expect([fresh, restored].map(listOrders)).toEqual([['b'], ['a']]);
  expect(fresh.desk.getSavedState().orders[0]).not.toHaveProperty('seeds');
});

it('lists the faults of a new run when every trainee has finished, so that one can be scheduled', async () => {
  const { trainer, url } = await startClass();
  const course = await CourseClient.create(trainer, ['00-first-five-minutes']);
  await course.setState(0, 'open');
  await (await CourseTrainee.join(url, course.record.pin, 'Anna')).play(course.activities[0], 1, true);
  expect(
    await trainer.request('POST', `trainer/classes/${course.activities[0]}/faults`, { seats: [] }),
  ).toEqual({
    playing: [],
    faults: expect.arrayContaining([expect.objectContaining({ fault: 'power', seats: 0 })]),
  });
});

it('a withdrawal repairs a fault where it has occurred, and cancels it elsewhere', async () => {
  const { trainer, id, join } = await startClass();
  const [anna, bert] = [await join('Anna', 120_000), await join('Bert', 1000)];
  await trainer.sendCommand(id, { id: 'a', to: 'all', at: 60_000, do: fault });
  await waitForCommands(1, anna);
  await trainer.sendCommand(id, { id: 'b', to: 'all', at: null, withdraw: 1 });
  await trainer.sendCommand(id, { id: 'c', to: [bert.seat.id], at: null, say: 'Hello' });
  await waitForCommands(3, anna, bert);
  for (const client of [anna, bert]) client.simulateActivity(120_000);
  expect([listReceived(anna.desk), listReceived(bert.desk)]).toEqual([['injectFault', 'healFault'], []]);
  expect(anna.desk.session.frame().world.goal.injectedFaults).toMatchObject([
    { isWithdrawn: true, repairedAt: 120_000 },
  ]);
  await expect
    .poll(() => trainer.desks(id))
    .toMatchObject([{ doubt: null, row: { now: 240_000, helped: 0 } }, { doubt: null }]);
  const message = trainer.sendCommand(id, { id: 'd', to: 'all', at: null, withdraw: 3 });
  expect(await outcomeOf(message)).toBe('400 malformed');
});

it('returns the screen that a desk reports, and none for a desk that reports none', async () => {
  const { trainer, join } = await startClass();
  const { seat, desk } = await join('Anna', 1000);
  const fetchView = async () =>
    (await trainer.request<{ state: { view?: object } }>('GET', `trainer/seats/${seat.id}/log`)).state.view;
  expect(await fetchView()).toBeUndefined();
  desk.view = { kind: 'server', node: 'NODE1', tool: 'event-viewer' };
  await expect.poll(fetchView, { timeout: 5000 }).toEqual(desk.view);
  expect(await outcomeOf(trainer.request('POST', 'trainer/seats/unknown/control', {}))).toBe('404 noSeat');
});

it('an expired lease releases a requested desk once, even with two servers, and no other desk', async () => {
  const { app, store, trainer, id, join } = await startClass();
  const [anna, bert] = [await join('Anna', 1000), await join('Bert', 1000)];
  for (const client of [anna, bert]) client.close();
  await trainer.sendCommand(id, { id: 'request', to: [anna.seat.id], at: null, lend: true });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const secondServer = new ControlLeases(store, app.log, (classId, body) =>
    store.addCommand(classId, body, 0),
  );
  const renewAndWait = async (waitMs: number) => {
    for (const { seat } of [anna, bert]) await secondServer.renew(seat.id);
    await vi.advanceTimersByTimeAsync(waitMs);
    return store.commandsAfter(id, 1);
  };
  expect(await renewAndWait(CONTROL_LEASE_MS - 1)).toEqual([]);
  expect(await renewAndWait(CONTROL_LEASE_MS - 1)).toEqual([]);
  expect(await renewAndWait(CONTROL_LEASE_MS)).toMatchObject([{ to: [anna.seat.id], lend: false }]);
});

it('the gradebook lists a raised hand only until the dashboard shows the trainee as offline', async () => {
  const { trainer, url, store } = await startClass();
  const course = await CourseClient.create(trainer, ['00-first-five-minutes']);
  await course.setState(0, 'open');
  const anna = await CourseTrainee.join(url, course.record.pin, 'Anna');
  const { token } = await anna.enter(course.activities[0]);
  const client = await DeskClient.open(url, token, { orders: [], have: 0, restarts: 0 });
  client.desk.isHandRaised = true;
  client.simulateActivity(1000);
  const readState = () => store.state(client.seat.id);
  await expect.poll(readState, { timeout: 10_000 }).toMatchObject({ isHandRaised: true, now: 1000 });
  client.close();
  const heard = (await readState())?.heard ?? 0;
  onTestFinished(() => void vi.useRealTimers());
  const isListedAfter = async (waitMs: number) => {
    vi.setSystemTime(heard + waitMs);
    return (await course.gradebook()).rows[0]?.cells[0]?.isHandRaised;
  };
  expect(await isListedAfter(OFFLINE_AFTER_MS)).toBe(true);
  expect(await isListedAfter(OFFLINE_AFTER_MS + 2000)).toBeUndefined();
});
