import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { BYTES_PER_MB } from '#classroom';
import { GRACE_MS } from '#exam';
import { ClassStore, type Database, openPostgres, openSqlite } from '#server';
import type { ArchiveRecords } from '../../../src/server/archive/archive-records.ts';
import type { SqlRow } from '../../../src/server/store/database.ts';
import { DetachedRows } from '../../../src/server/store/detached-rows.ts';
import { Instructor, toArchiveRecords } from '../../support/class/archive-client.ts';
import { Candidate } from '../../support/class/candidate.ts';
import { hasPostgres, TemporaryPostgres } from '../../support/class/temporary-postgres.ts';
import { questionBank, startTestServer } from '../../support/class/test-server.ts';
import { findFreePort } from '../../support/free-port.ts';
import { createTempDataFolder } from '../cli/data-folder.ts';

const ARCHIVE_MB = Number(process.env['ARCHIVE_MB'] ?? 2);

let postgres: TemporaryPostgres | undefined;
afterAll(() => postgres?.close());

async function openEmptyPostgres(): Promise<Database> {
  postgres ??= new TemporaryPostgres(await findFreePort());
  const database = await openPostgres(postgres.address);
  await database.all('drop schema public cascade; create schema public');
  return database;
}

/** Fills the archive of a class with log chunks, most of which have one entry, until it has a given size. */
function fillArchive({ tables }: ArchiveRecords, megabytes: number) {
  const { id: seat = '', class: classId = '' } = tables.seats?.[0] ?? {};
  const entry = { seq: 1, at: 0, actor: 'trainee:1', command: { type: 'pauseNode', node: 'NODE1' } };
  const [short, long] = [JSON.stringify([entry]), JSON.stringify(Array(200).fill(entry))];
  const pieces: SqlRow[] = [];
  let free = megabytes * BYTES_PER_MB - Buffer.byteLength(JSON.stringify(toArchiveRecords(tables)));
  for (let first = 1; ; first++) {
    const row = { seat, attempt: 1, first, last: first, class: classId, entries: first % 100 ? short : long };
    free -= JSON.stringify(row).length + 1;
    if (free < 0) break;
    pieces.push(row);
  }
  const body = gzipSync(JSON.stringify(toArchiveRecords({ ...tables, pieces })), { level: 1 });
  return { body, chunks: pieces.length };
}

/** Starts a server on which a candidate is taking an exam, and creates an archive for it. */
async function setUp(database: Database, megabytes: number) {
  questionBank();
  const clock = { now: Date.now };
  const store = await ClassStore.open(database);
  const server = await startTestServer({ store, now: () => clock.now() });
  onTestFinished(() => server.close());
  const nina = await Instructor.add(server, 'Nina');
  const lab = await nina.client.createClass();
  await nina.client.request('POST', 'join', { pin: lab.pin, name: 'Ben' });
  const archive = fillArchive(await nina.get(`classes/${lab.id}/records`), megabytes);
  const candidate = await Candidate.start(server.url, (await nina.client.createExamSession()).pin, 'Anna');
  const { endsAt } = await candidate.send(0);
  const answer = () => candidate.act(1000, { act: 'answer', answer: ['a'] });
  const countChunks = async () => (await database.all('select count(*) as n from pieces'))[0]?.['n'];
  return { store, nina, archive, candidate, clock, deadline: endsAt ?? 0, answer, countChunks };
}

describe.each([
  {
    name: 'SQLite',
    isAvailable: true,
    open: async () => openSqlite(join(createTempDataFolder({}).folder, 'classes.db')),
  },
  { name: 'PostgreSQL', isAvailable: hasPostgres(), open: openEmptyPostgres },
])('an exam in $name', ({ isAvailable, open }) => {
  it.runIf(isAvailable)('loses nothing while an archive is loaded, exported and deleted', async () => {
    const { nina, archive, candidate, clock, deadline, answer, countChunks } = await setUp(
      await open(),
      ARCHIVE_MB,
    );
    let answers = 0;
    /** Every answer is sent at the deadline, so that it is late if the server stalls for the grace period. */
    const answerDuring = async <T>(operation: Promise<T>): Promise<T> => {
      let isRunning = true;
      const result = operation.finally(() => {
        isRunning = false;
      });
      while (isRunning) {
        const sentAt = Date.now();
        clock.now = () => deadline + Date.now() - sentAt;
        answers += 1;
        expect(await answer()).toMatchObject({ kept: answers, late: 0, isOver: false });
        await new Promise((resolve) => setTimeout(resolve, 100));
      }
      return result;
    };

    const { id } = (await answerDuring(nina.upload(archive.body))).class;
    const exported: ArchiveRecords = JSON.parse(
      await (await answerDuring(nina.send('GET', `classes/${id}/records`))).text(),
    );
    expect(exported.tables.pieces?.length).toBe(archive.chunks);
    expect(exported.checksum).toBe(toArchiveRecords(exported.tables).checksum);
    await answerDuring(nina.send('DELETE', `classes/${id}`));
    // The rows of a large class are erased after the response.
    await answerDuring(
      vi.waitFor(async () => expect(await countChunks()).toBe(0), { timeout: 240_000, interval: 500 }),
    );
    await candidate.act(2000, { act: 'finish' });
    const { evidence } = await candidate.result();
    expect(evidence.version === 2 && Object.keys(evidence.held.arrived)).toHaveLength(1);
  });

  it.runIf(isAvailable)('continues during a load, which leaves nothing if it is interrupted', async () => {
    const { store, nina, archive, answer, countChunks } = await setUp(await open(), 1);
    const classes = await store.classes();
    const { write } = DetachedRows.prototype;
    const writes = vi
      .spyOn(DetachedRows.prototype, 'write')
      .mockImplementationOnce(write)
      .mockImplementationOnce(async () => {
        await answer();
        throw new Error('The server was killed');
      })
      .mockRejectedValue(new Error('The server was killed'));
    onTestFinished(() => writes.mockRestore());
    expect((await nina.upload(archive.body)).code).toBe('failed');
    writes.mockRestore();
    expect(await answer()).toMatchObject({ kept: 2 });
    expect(await store.classes()).toEqual(classes);

    // The cleanup cannot tell the load from one that another server is running until its lease expires.
    await DetachedRows.cleanUp(store.database);
    expect(await countChunks()).toBeGreaterThan(0);
    vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 60_000 });
    onTestFinished(() => void vi.useRealTimers());
    await DetachedRows.cleanUp(store.database);
    expect(await countChunks()).toBe(0);
    expect((await nina.upload(archive.body)).isNew).toBe(true);
    expect(await countChunks()).toBe(archive.chunks);
  });

  it.runIf(isAvailable)('does not count the time that an answer waits for the database', async () => {
    const { store, clock, deadline, answer } = await setUp(await open(), 0);
    clock.now = () => deadline;
    const seatBy = store.seatBy.bind(store);
    vi.spyOn(store, 'seatBy').mockImplementationOnce((...key) => {
      clock.now = () => deadline + 2 * GRACE_MS;
      return seatBy(...key);
    });
    expect(await answer()).toMatchObject({ kept: 1, late: 0, isOver: true });
    expect(await answer()).toMatchObject({ kept: 2, late: 1 });
  });
});
