import { CrowdDesk, type CrowdTraffic } from '../../support/class/crowd.ts';
import { ServerProcess } from '../../support/class/server-process.ts';
import { TemporaryPostgres } from '../../support/class/temporary-postgres.ts';
import { Trainer } from '../../support/class/trainer.ts';
import { until } from '../../support/class/trial.ts';
import { freePort } from '../../support/serve-built-app.ts';
import { type BenchSection, quantile } from '../measure.ts';
import { buildProgram } from '../sites.ts';

const DESKS = Number(process.env['CLUSTER_ROOM_CROWD'] ?? 2000);
/** One instructor command is sent per second. The first server is killed halfway through. */
const ORDERS = 40;
const JOIN_TOGETHER = 50;

const pause = (ms: number) => new Promise((done) => setTimeout(done, ms));

/**
 * Simulates a large training center. Two servers share a PostgreSQL database, and one is killed and
 * restarted.
 */
export const crowd: BenchSection = {
  name: 'crowd',
  run: async () => {
    const program = await buildProgram();
    const database = new TemporaryPostgres(await freePort());
    const servers: ServerProcess[] = [];
    for (let count = 0; count < 2; count++) {
      const server = new ServerProcess(await freePort(), ['--postgres', database.address], [program]);
      await server.start();
      servers.push(server);
    }
    const [first, second] = servers as [ServerProcess, ServerProcess];
    const trainer = new Trainer(second.url);
    await trainer.logOn(first.password);
    const { id, pin } = await trainer.makeClass();
    const traffic: CrowdTraffic = { delays: [], outages: [], lost: 0 };
    const desks: CrowdDesk[] = [];
    const join = async (index: number) => {
      const { token } = await trainer.ask<{ token: string }>('POST', 'join', { pin, name: `Desk ${index}` });
      const urls = servers.map(({ url }) => url);
      desks.push(new CrowdDesk(token, urls, index, traffic));
    };
    for (let joined = 0; joined < DESKS; joined += JOIN_TOGETHER)
      await Promise.all(
        Array.from({ length: Math.min(JOIN_TOGETHER, DESKS - joined) }, (_, i) => join(joined + i)),
      );
    await pause(3000);
    const before: number[] = [];
    for (let order = 1; order <= ORDERS; order++) {
      await trainer.order(id, { id: `order-${order}`, to: 'all', at: null, say: `Order ${order}` });
      if (order === ORDERS / 2) {
        await pause(1000);
        before.push(...traffic.delays);
        await first.kill();
      }
      if (order === ORDERS / 2 + 5) await first.start();
      await pause(1000);
    }
    await until(() => desks.every((desk) => desk.have === ORDERS), 'all commands');
    await until(() => desks.every((desk) => desk.isAllKept()), 'all logs');
    for (const desk of desks) desk.close();
    for (const server of servers) await server.kill();
    database.close();
    const detail = `${DESKS} desks, ${ORDERS} commands, one of two servers killed`;
    const none = { unit: '', limit: 0, sense: 'at most', detail } as const;
    const seconds = { unit: 's', sense: 'at most', detail } as const;
    return [
      { name: 'Undelivered instructor commands', value: DESKS * ORDERS - traffic.delays.length, ...none },
      { name: 'Acknowledged log entries lost', value: traffic.lost, ...none },
      {
        name: 'Instructor command latency, 99th percentile',
        value: quantile(before, 0.99) / 1000,
        limit: 0.25,
        ...seconds,
      },
      {
        name: 'Median reconnection time after a server kill',
        value: quantile(traffic.outages, 0.5) / 1000,
        limit: 2,
        ...seconds,
      },
    ];
  },
};
