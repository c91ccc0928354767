import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join as joinPath } from 'node:path';
import { pollUntil } from '../../support/class/crash-test.ts';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import { LoadTestDesk, type LoadTestStats } from '../../support/class/load-test-desk.ts';
import { ServerProcess } from '../../support/class/server-process.ts';
import { TemporaryPostgres } from '../../support/class/temporary-postgres.ts';
import { findFreePort } from '../../support/free-port.ts';
import { type BenchSection, quantile } from '../measure.ts';
import { buildProgram } from '../sites.ts';

const DESKS = Number(process.env['CLUSTER_ROOM_CROWD'] ?? 2000);
/** One instructor command is sent per second. The first server is killed halfway through. */
const COMMANDS = 40;
const JOIN_BATCH_SIZE = 50;

const pause = (ms: number) => new Promise((done) => setTimeout(done, ms));

/**
 * Simulates a large training center. Two servers share a PostgreSQL database, and one is killed and
 * restarted.
 */
export const largeClassBenchmark: BenchSection = {
  name: 'crowd',
  run: async () => {
    const program = await buildProgram();
    const database = new TemporaryPostgres(await findFreePort());
    const folder = mkdtempSync(joinPath(tmpdir(), 'cluster-room-bench-'));
    const storage = ['--data', folder, '--postgres', database.address];
    const servers: ServerProcess[] = [];
    for (let count = 0; count < 2; count++) {
      const server = new ServerProcess(await findFreePort(), storage, [program]);
      await server.start();
      servers.push(server);
    }
    const [first, second] = servers as [ServerProcess, ServerProcess];
    const instructor = new InstructorClient(second.url);
    await instructor.signIn(first.password);
    const { id, pin } = await instructor.createClass();
    const traffic: LoadTestStats = { delays: [], outages: [], lost: 0 };
    const desks: LoadTestDesk[] = [];
    const join = async (index: number) => {
      const { token } = await instructor.request<{ token: string }>('POST', 'join', {
        pin,
        name: `Desk ${index}`,
      });
      const urls = servers.map(({ url }) => url);
      desks.push(new LoadTestDesk(token, urls, index, traffic));
    };
    for (let joined = 0; joined < DESKS; joined += JOIN_BATCH_SIZE)
      await Promise.all(
        Array.from({ length: Math.min(JOIN_BATCH_SIZE, DESKS - joined) }, (_, i) => join(joined + i)),
      );
    await pause(3000);
    const delaysBeforeKill: number[] = [];
    for (let order = 1; order <= COMMANDS; order++) {
      await instructor.sendCommand(id, { id: `order-${order}`, to: 'all', at: null, say: `Order ${order}` });
      if (order === COMMANDS / 2) {
        await pause(1000);
        delaysBeforeKill.push(...traffic.delays);
        await first.kill();
      }
      if (order === COMMANDS / 2 + 5) await first.start();
      await pause(1000);
    }
    await pollUntil(() => desks.every((desk) => desk.have === COMMANDS), 'all commands');
    await pollUntil(() => desks.every((desk) => desk.isFullyAcknowledged()), 'all logs');
    for (const desk of desks) desk.close();
    for (const server of servers) await server.kill();
    database.close();
    rmSync(folder, { recursive: true, force: true });
    const detail = `${DESKS} desks, ${COMMANDS} commands, one of two servers killed`;
    const mustBeZero = { unit: '', limit: 0, sense: 'at most', detail } as const;
    const seconds = { unit: 's', sense: 'at most', detail } as const;
    return [
      {
        name: 'Undelivered instructor commands',
        value: DESKS * COMMANDS - traffic.delays.length,
        ...mustBeZero,
      },
      { name: 'Acknowledged log entries lost', value: traffic.lost, ...mustBeZero },
      {
        name: 'Instructor command latency, 99th percentile',
        value: quantile(delaysBeforeKill, 0.99) / 1000,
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
