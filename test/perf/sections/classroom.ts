import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runCrashTest } from '../../support/class/crash-test.ts';
import { ServerProcess } from '../../support/class/server-process.ts';
import { findFreePort } from '../../support/free-port.ts';
import { type BenchSection, quantile } from '../measure.ts';
import { buildProgram } from '../sites.ts';

const DESKS = 30;
const KILLS = 100;
const COMMANDS = 300;

/** Runs a class with 30 desks while killing the server 100 times. */
export const classroomBenchmark: BenchSection = {
  name: 'class',
  run: async () => {
    const program = await buildProgram();
    const folder = mkdtempSync(join(tmpdir(), 'cluster-room-class-'));
    const server = new ServerProcess(await findFreePort(), ['--data', folder], [program]);
    await server.start();
    const result = await runCrashTest(server, { desks: DESKS, kills: KILLS, orders: COMMANDS, everyMs: 200 });
    await server.kill();
    rmSync(folder, { recursive: true, force: true });
    const detail = `${DESKS} desks, ${COMMANDS} commands, server killed ${KILLS} times`;
    const mustBeZero = { unit: '', limit: 0, sense: 'at most', detail } as const;
    return [
      {
        name: 'Undelivered instructor commands',
        value: result.ordersWanted - result.ordersInLogs,
        ...mustBeZero,
      },
      { name: 'Acknowledged log entries lost', value: result.entriesLost, ...mustBeZero },
      { name: 'Runs not verified', value: DESKS - result.confirmed, ...mustBeZero },
      {
        name: 'Median reconnection time after a server kill',
        value: quantile(result.outages, 0.5) / 1000,
        unit: 's',
        limit: 2,
        sense: 'at most',
        detail: `${result.outages.length} dropped connections`,
      },
    ];
  },
};
