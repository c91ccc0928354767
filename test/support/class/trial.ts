import { canonical } from '#kernel';
import { DeskClient } from './desk-client.ts';
import type { ServerProcess } from './server-process.ts';
import { Trainer } from './trainer.ts';

/** The load and disruptions to apply to a class. */
export interface TrialPlan {
  readonly desks: number;
  readonly kills: number;
  readonly orders: number;
  /** The wall-clock interval between instructor commands, in ms. */
  readonly everyMs: number;
  /** Replaces killing and restarting the class server. */
  readonly disrupt?: () => Promise<void>;
}

export interface TrialResult {
  readonly ordersWanted: number;
  readonly ordersInLogs: number;
  readonly entriesLost: number;
  readonly confirmed: number;
  readonly delays: readonly number[];
  readonly outages: readonly number[];
}

const pause = (ms: number) => new Promise((done) => setTimeout(done, ms));

/** Polls until `condition` is true. Throws after one minute. */
export async function until(holds: () => boolean | Promise<boolean>, what: string): Promise<void> {
  const end = Date.now() + 60_000;
  while (!(await holds())) {
    if (Date.now() > end) throw new Error(`Timed out waiting for: ${what}`);
    await pause(50);
  }
}

/** Runs a class and repeatedly kills the server while the instructor and trainees send commands. */
export async function runTrial(server: ServerProcess, plan: TrialPlan): Promise<TrialResult> {
  const trainer = new Trainer(server.url);
  await trainer.logOn(server.password);
  const { id, pin } = await trainer.makeClass();
  const clients: DeskClient[] = [];
  for (let desk = 1; desk <= plan.desks; desk++)
    clients.push(await DeskClient.sitDown(trainer, server.url, pin, `Desk ${desk}`));
  let isAtWork = true;
  const work = Promise.all(
    clients.map(async (client, index) => {
      await pause(index * 20);
      while (isAtWork) {
        client.work(5000);
        await pause(1000);
      }
    }),
  );
  const { disrupt = () => server.kill().then(() => server.start()) } = plan;
  const killEvery = plan.kills === 0 ? Number.POSITIVE_INFINITY : plan.orders / plan.kills;
  for (let order = 1; order <= plan.orders; order++) {
    const given = trainer.order(id, {
      id: `trial-${order}`,
      to: 'all',
      at: null,
      do: { type: 'healFault', fault: 'power', target: { kind: 'node', node: 'NODE1' } },
    });
    if (Math.floor(order / killEvery) > Math.floor((order - 1) / killEvery)) await disrupt();
    await given;
    await pause(plan.everyMs);
  }
  isAtWork = false;
  await work;
  await until(() => clients.every((client) => client.desk.memory().have === plan.orders), 'all orders');
  await until(() => clients.every((client) => client.isAllKept()), 'all logs');
  const desks = await trainer.desks(id);
  let missing = 0;
  for (const { seat, desk } of clients) {
    const { entries } = await trainer.ask<{ entries: readonly unknown[] }>(
      'GET',
      `trainer/seats/${seat.id}/log`,
    );
    missing += desk.session
      .log()
      .filter((entry, index) => canonical(entry) !== canonical(entries[index])).length;
  }
  for (const client of clients) client.close();
  const inLog = (client: DeskClient) =>
    client.desk.session.log().filter(({ actor }) => actor === 'instructor').length;
  return {
    ordersWanted: plan.orders * plan.desks,
    ordersInLogs: clients.reduce((sum, client) => sum + inLog(client), 0),
    entriesLost: clients.reduce((sum, { traffic }) => sum + traffic.lost, missing),
    confirmed: desks.filter(({ row, doubt }) => row !== null && doubt === null).length,
    delays: clients.flatMap(({ traffic }) => traffic.delays),
    outages: clients.flatMap(({ traffic }) => traffic.outages),
  };
}
