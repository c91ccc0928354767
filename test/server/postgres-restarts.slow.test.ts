import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { ClassStore, InstructorAccounts, openPostgres } from '#server';
import { pollUntil, runCrashTest } from '../support/class/crash-test.ts';
import { DeskClient } from '../support/class/desk-client.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { hasPostgres, TemporaryPostgres } from '../support/class/temporary-postgres.ts';
import { findFreePort } from '../support/free-port.ts';

const RESTARTS = Number(process.env['POSTGRES_RESTARTS'] ?? 3);
const TRAINEES = 25;

describe.runIf(hasPostgres())('a class server on PostgreSQL', () => {
  let folder: string;
  let postgres: TemporaryPostgres;
  let server: ServerProcess;
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'cluster-room-'));
    postgres = new TemporaryPostgres(await findFreePort());
    server = new ServerProcess(await findFreePort(), ['--postgres', postgres.address, '--data', folder]);
    await server.start();
  });
  afterAll(async () => {
    await server.kill();
    postgres.close();
    rmSync(folder, { recursive: true });
  });

  async function connect(address = postgres.address) {
    const database = await openPostgres(address);
    onTestFinished(() => database.close());
    return database;
  }

  it('generates only one password when several instances start on an empty database', async () => {
    await (await connect()).all('create database empty');
    const databases = await Promise.all(
      [1, 2, 3, 4].map(() => connect(postgres.address.replace(/postgres$/, 'empty'))),
    );
    await Promise.all(databases.map((database) => ClassStore.open(database)));
    const passwords = await Promise.all(
      databases.map((database) => new InstructorAccounts(database).initialize()),
    );
    expect(passwords.filter((password) => password !== null)).toHaveLength(1);
  });

  it('delivers a pause that is sent while LISTEN is reconnecting', async () => {
    const instructor = new InstructorClient(server.url);
    await instructor.signIn(server.password);
    const { id, pin } = await instructor.createClass();
    const client = await DeskClient.join(instructor, server.url, pin, 'Anna');
    onTestFinished(() => client.close());
    client.simulateActivity(1000);
    await pollUntil(() => client.isFullyAcknowledged(), 'the connection');
    await (await connect()).all(
      "select pg_terminate_backend(pid) from pg_stat_activity where query like 'listen %'",
    );
    await pollUntil(() => server.log.includes('connection was lost'), 'the outage');
    await instructor.sendCommand(id, { id: 'pause', to: 'all', at: null, pace: 'paused' });
    await expect.poll(() => client.desk.classTime().pace, { timeout: 30_000 }).toBe('paused');
  });

  it(`survives ${RESTARTS} database restarts with ${TRAINEES} active trainees and no data loss`, async () => {
    const { pid } = server;
    let restarts = 0;
    const disrupt = () => postgres.restart(restarts++ % 2 === 0 ? 'fast' : 'immediate');
    const result = await runCrashTest(server, {
      desks: TRAINEES,
      kills: RESTARTS,
      orders: RESTARTS * 8,
      everyMs: 300,
      disrupt,
    });
    expect([restarts, server.pid]).toEqual([RESTARTS, pid]);
    expect(result).toMatchObject({
      ordersInLogs: RESTARTS * 8 * TRAINEES,
      entriesLost: 0,
      confirmed: TRAINEES,
    });
  });
});
