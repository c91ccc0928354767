import { serializeCanonical } from '#kernel';
import { DeskClient } from './desk-client.ts';
import { InstructorClient } from './instructor-client.ts';
import type { ServerProcess } from './server-process.ts';

/** The load and disruptions to apply to a class. */
export interface CrashTestPlan {
  readonly desks: number;
  readonly kills: number;
  readonly orders: number;
  /** The wall-clock interval between instructor commands, in ms. */
  readonly everyMs: number;
  /** Replaces killing and restarting the class server. */
  readonly disrupt?: () => Promise<void>;
}

export interface CrashTestResult {
  readonly ordersWanted: number;
  readonly ordersInLogs: number;
  readonly entriesLost: number;
  readonly confirmed: number;
  readonly delays: readonly number[];
  readonly outages: readonly number[];
}

const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms));

/** Polls until `condition` is true. Throws after one minute. */
export async function pollUntil(
  condition: () => boolean | Promise<boolean>,
  description: string,
): Promise<void> {
  const end = Date.now() + 60_000;
  while (!(await condition())) {
    if (Date.now() > end) throw new Error(`Timed out waiting for: ${description}`);
    await sleep(50);
  }
}

/** Runs a class and repeatedly kills the server while the instructor and trainees send commands. */
export async function runCrashTest(server: ServerProcess, plan: CrashTestPlan): Promise<CrashTestResult> {
  const instructor = new InstructorClient(server.url);
  await instructor.signIn(server.password);
  const { id, pin } = await instructor.createClass();
  const clients: DeskClient[] = [];
  for (let desk = 1; desk <= plan.desks; desk++)
    clients.push(await DeskClient.join(instructor, server.url, pin, `Desk ${desk}`));
  // An immediate command reaches only the runs that the server knows about.
  const hasAllRuns = async () => (await instructor.desks(id)).every(({ heard }) => heard !== null);
  await pollUntil(hasAllRuns, 'all desks');
  let isRunning = true;
  const work = Promise.all(
    clients.map(async (client, index) => {
      await sleep(index * 20);
      while (isRunning) {
        client.simulateActivity(5000);
        await sleep(1000);
      }
    }),
  );
  const { disrupt = () => server.kill().then(() => server.start()) } = plan;
  const killEvery = plan.kills === 0 ? Number.POSITIVE_INFINITY : plan.orders / plan.kills;
  for (let order = 1; order <= plan.orders; order++) {
    const request = instructor.sendCommand(id, {
      id: `trial-${order}`,
      to: 'all',
      at: null,
      do: { type: 'healFault', fault: 'power', target: { kind: 'node', node: 'NODE1' } },
    });
    if (Math.floor(order / killEvery) > Math.floor((order - 1) / killEvery)) await disrupt();
    await request;
    await sleep(plan.everyMs);
  }
  isRunning = false;
  await work;
  await pollUntil(
    () => clients.every((client) => client.desk.getSavedState().have === plan.orders),
    'all orders',
  );
  await pollUntil(() => clients.every((client) => client.isFullyAcknowledged()), 'all logs');
  const desks = await instructor.desks(id);
  let missing = 0;
  for (const { seat, desk } of clients) {
    const { entries } = await instructor.request<{ entries: readonly unknown[] }>(
      'GET',
      `trainer/seats/${seat.id}/log`,
    );
    missing += desk.session
      .log()
      .filter((entry, index) => serializeCanonical(entry) !== serializeCanonical(entries[index])).length;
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
