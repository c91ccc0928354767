import { join } from 'node:path';
import { gzipSync, strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { compileWithoutSimulation } from '#authoring';
import {
  ARCHIVE_LIMITS_MB,
  BYTES_PER_MB,
  type ClassRecord,
  type Gradebook,
  getCountedAttempt,
  getExpiryTime,
} from '#classroom';
import type { Command } from '#domain';
import { initI18n, loadTranslations } from '#i18n';
import { DAY_MS } from '#kernel';
import { ClassStore, createBackup, openPostgres, openSqlite } from '#server';
import { getDesignScores } from '#session';
import { formatProductVersion } from '#version';
import { replaySeatAttempt } from '../../../src/app/classroom/instructor/data/seat-runs.ts';
import { readArchive } from '../../../src/app/classroom/instructor/retention/read-archive.ts';
import { injectFaults } from '../../../src/app/sandbox/faults/fault-commands.ts';
import { analyzeRun } from '../../../src/app/sandbox/lab/analyze-run.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';
import { ARCHIVE_TABLES, type ArchiveRecords } from '../../../src/server/archive/archive-records.ts';
import { restoreBackup } from '../../../src/server/backup/restore-backup.ts';
import { updateCourse } from '../../../src/server/store/class-rows.ts';
import type { SqlRow } from '../../../src/server/store/database.ts';
import { DATA_TABLES } from '../../../src/server/store/tables.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { Instructor, listGrades, toArchiveRecords } from '../../support/class/archive-client.ts';
import { Candidate } from '../../support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { DeskClient } from '../../support/class/desk-client.ts';
import { hasPostgres, TemporaryPostgres } from '../../support/class/temporary-postgres.ts';
import {
  outcomeOf,
  questionBank,
  startTestServer,
  type TestServer,
} from '../../support/class/test-server.ts';
import {
  getFaultyDesign,
  getGoldDesign,
  loadDesign,
  SMALL_CHALLENGE,
  SUBMIT_DESIGN,
  TEST_DESIGN,
} from '../../support/designs/challenge-runs.ts';
import { findFreePort } from '../../support/free-port.ts';
import {
  createFiles,
  finishLab,
  openRecording,
  parseFiles,
  playRepair,
  unwrap,
} from '../../support/sandbox-lab.ts';
import { createTempDataFolder } from '../cli/data-folder.ts';

const POLL = { timeout: 60_000 };
const QUIZ = { quiz: 'Storage', topics: ['70-284.storage'], questions: 4, minutes: 10 };

/** Returns a gradebook without the values that loading an archive replaces. */
function withoutIdentity({ activities, rows }: Gradebook): unknown {
  const sorted = rows.toSorted((a, b) => a.name.localeCompare(b.name));
  const isReplaced = (key: string) => ['id', 'seat', 'pin', 'code'].includes(key);
  return JSON.parse(
    JSON.stringify({ activities, rows: sorted }, (key, value) => (isReplaced(key) ? undefined : value)),
  );
}

const dump = ({ store }: TestServer) =>
  Promise.all(DATA_TABLES.map((table) => store.database.all(`select * from ${table}`)));

let server: TestServer;
let nina: Instructor;
let course: CourseClient;
let bystander: CourseClient;
let zip: Uint8Array;
let records: ArchiveRecords;

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
  // Load the questions first, because a request that times out would be sent again and create a second course.
  questionBank();
  server = await startTestServer();
  nina = await Instructor.add(server, 'Nina');
  bystander = await CourseClient.create(server.trainer, ['02-two-of-everything']);
  await CourseTrainee.join(server.url, bystander.record.pin, 'Bystander');
  course = await CourseClient.create(nina.client, [{ lab: '00-first-five-minutes', weight: 3 }, QUIZ]);
  await Promise.all([course.setState(0, 'current'), course.setState(1, 'open')]);
  const [anna, lukasz] = [
    await CourseTrainee.join(server.url, course.record.pin, 'Anna'),
    await CourseTrainee.join(server.url, course.record.pin, 'Łukasz'),
  ];
  await anna.play(course.activities[0], 1, false);
  await anna.play(course.activities[0], 2, true);
  const paper = new Candidate(server.url, 'Anna').setToken((await anna.enter(course.activities[1])).token);
  await paper.begin();
  await paper.answerAll(1000, questionBank().items);
  await paper.act(2000, { act: 'finish' });
  const { id } = (await lukasz.progress()).trainee;
  await nina.client.request('POST', `trainer/seats/${id}/adjustments/${course.activities[0]}`, {
    override: 80,
    reason: 'Oral exam',
  });
  await course.setState(1, 'closed');
  await nina.client.request('POST', `trainer/classes/${course.record.id}/retention`, { keptDays: 1 });
  zip = await nina.download(course.record);
  records = JSON.parse(strFromU8(unzipSync(zip)['records.json'] ?? expect.fail()));
});
afterAll(() => server.close());

describe('an archive', () => {
  it('has every table of a class, and no credentials or data of anyone else', async () => {
    expect(Object.keys(records.tables)).toEqual(ARCHIVE_TABLES);
    const secrets = await server.store.database.all(
      `select value from facts union select token from seats union select id from instructors
        union select password from instructors union select '"' || pin || '"' from classes`,
    );
    const codes = (await course.gradebook()).rows.map(({ code }) => code);
    const text = JSON.stringify(records).replaceAll('\\"', '"');
    const forbidden = [
      ...secrets.map(({ value }) => String(value)),
      ...codes,
      'Bystander',
      bystander.record.id,
    ];
    expect(forbidden.filter((secret) => text.includes(secret))).toEqual([]);
  });

  it('labels its saves and records with the product version', () => {
    const files = Object.entries(unzipSync(zip)).filter(([path]) => /Lab .*\.json$|^records/.test(path));
    expect(files.length).toBeGreaterThan(1);
    for (const [, content] of files)
      expect(JSON.parse(strFromU8(content)).createdWith).toBe(formatProductVersion());
  });

  async function expectCourseToLoad(target: TestServer) {
    const owner = await Instructor.add(target, 'Olga');
    const [first, second] = await Promise.all([owner.load(zip), owner.load(zip)]);
    expect([first.class.id, first.isNew]).toEqual([second.class.id, !second.isNew]);
    const loaded = await owner.gradebook(first.class);
    expect(listGrades(loaded)).toEqual({ Anna: [100, 100, 100], Łukasz: [60, null, null] });
    expect(withoutIdentity(loaded)).toEqual(withoutIdentity(await course.gradebook()));
    expect(getExpiryTime(loaded.course)).toBeGreaterThan(Date.now() + 179 * DAY_MS);
    const { code, cells } = loaded.rows.find(({ name }) => name === 'Anna') ?? expect.fail();
    const debrief = await replaySeatAttempt(owner.api, cells[0]?.seat ?? '', 2);
    expect(debrief.ok && debrief.value.session.report().medal).toBe('gold');
    const joinAs = (name: string, password?: string) =>
      CourseTrainee.join(target.url, first.class.pin, name, password);
    expect(await outcomeOf(joinAs('Stranger'))).toBe('403 notOnRoster');
    const anna = await joinAs('Anna', code);
    await anna.play(loaded.activities[0]?.id, 3, false);
    const paper = new Candidate(target.url, 'Anna').setToken(
      (await anna.enter(loaded.activities[1]?.id)).token,
    );
    expect((await paper.result()).evidence.signature?.key).toBe(
      (await server.trainer.request<{ key: string }>('GET', 'key')).key,
    );
  }

  it('loads on the same server as a separate copy, once per instructor', async () => {
    const before = await course.gradebook();
    await expectCourseToLoad(server);
    expect(await course.gradebook()).toEqual(before);
    expect((await nina.get<{ classes: ClassRecord[] }>('classes')).classes).toEqual([before.course]);
  });

  it.runIf(hasPostgres())('loads on another server with PostgreSQL, and from there into SQLite', async () => {
    const postgres = new TemporaryPostgres(await findFreePort());
    const other = await startTestServer({
      store: await ClassStore.open(await openPostgres(postgres.address)),
    });
    try {
      await expectCourseToLoad(other);
      const owner = await Instructor.add(other, 'Paul');
      const duplicated = {
        ...records.tables,
        states: [...(records.tables.states ?? []), ...(records.tables.states ?? [])],
      };
      expect((await owner.upload(gzipSync(strToU8(JSON.stringify(toArchiveRecords(duplicated)))))).code).toBe(
        'archiveDamaged',
      );
      const returned = await nina.load(await owner.download((await owner.load(zip)).class));
      expect(withoutIdentity(await nina.gradebook(returned.class))).toEqual(
        withoutIdentity(await course.gradebook()),
      );
    } finally {
      await other.close();
      postgres.close();
    }
  });

  it('loads from its records alone, even if an editor has reformatted them', async () => {
    const owner = await Instructor.add(server, 'Rita');
    const loaded = await owner.load(strToU8(`${JSON.stringify(records, null, 2)}\r\n`));
    expect(listGrades(await owner.gradebook(loaded.class))).toEqual(listGrades(await course.gradebook()));
  });

  it('turns an LMS course into a course with a PIN, in which every activity counts', async () => {
    const lms = await CourseClient.create(nina.client, ['00-first-five-minutes']);
    await updateCourse(server.store.db, lms.record.id, () => ({ isLms: true }));
    const loaded = await nina.gradebook((await nina.load(await nina.download(lms.record))).class);
    expect(loaded.course.settings.course).not.toHaveProperty('isLms');
    expect(loaded.activities).toMatchObject([{ state: 'open' }]);
  });

  it('restores a deleted exam session with its certificate codes, but not its password', async () => {
    const session = await nina.client.createExamSession({ password: 'open sesame' });
    const candidate = new Candidate(server.url, 'Cleo');
    await candidate.join(session.pin, 'open sesame');
    await candidate.begin();
    await candidate.answerAll(1000, questionBank().items);
    await candidate.act(2000, { act: 'finish' });
    const { code, evidence } = await candidate.result();
    const archive = await nina.download(session);
    expect(strFromU8(unzipSync(archive)['records.json'] ?? expect.fail())).not.toContain('open sesame');
    await nina.client.request('DELETE', `trainer/classes/${session.id}`);
    const loaded = (await nina.load(archive)).class;
    expect(await server.trainer.request('GET', `certificates/${code}`)).toMatchObject({
      name: 'Cleo',
      points: evidence.result.points,
      isChanged: false,
    });
    expect(await outcomeOf(new Candidate(server.url, 'Stranger').join(loaded.pin))).toBe(
      '403 admissionLocked',
    );
  });
});

describe('a course with a challenge and a lab from the sandbox', () => {
  function createSandboxLab() {
    const sandbox = createTemplateSession('active-passive');
    injectFaults(sandbox, [{ fault: 'cable', target: { kind: 'port', port: 'NODE2/hba1' } }]);
    const files = createFiles(analyzeRun(sandbox));
    const recording = openRecording(files);
    playRepair(recording);
    const level = unwrap(compileWithoutSimulation(parseFiles(finishLab(files, recording))));
    const id = `own.${level.id}`;
    return { lab: id, level: { ...level, id } };
  }

  async function openChallenge(url: string, trainee: CourseTrainee, activity: string | undefined) {
    const client = await DeskClient.open(url, (await trainee.enter(activity)).token);
    onTestFinished(() => client.close());
    return async (...commands: readonly Command[]) => {
      for (const command of commands) client.desk.session.submit(command);
      client.play({ entries: [], endMs: 0 });
      await expect.poll(() => client.isFullyAcknowledged(), POLL).toBe(true);
    };
  }

  it('keeps its grades, costs, downtimes and runs in an archive and in a backup', async () => {
    const [gold, bronze] = [getGoldDesign(), getFaultyDesign('bronze')];
    const [goldScores, bronzeScores] = [gold, bronze].map((one) =>
      getDesignScores(getBuiltInLevel(SMALL_CHALLENGE), one),
    );
    // A desk's last status report is written after it disconnects, which would change the shared server's data.
    const origin = await startTestServer();
    onTestFinished(() => origin.close());
    const source = await CourseClient.create(origin.trainer, [SMALL_CHALLENGE, createSandboxLab()]);
    const [challenge, lab] = source.activities;
    for (const index of [0, 1]) await source.setState(index, 'open');
    const anna = await CourseTrainee.join(origin.url, source.record.pin, 'Anna');
    const ben = await CourseTrainee.join(origin.url, source.record.pin, 'Ben');
    const report = await anna.play(lab, 1, true);
    const [sendAsAnna, sendAsBen] = [
      await openChallenge(origin.url, anna, challenge),
      await openChallenge(origin.url, ben, challenge),
    ];
    await sendAsAnna(loadDesign(gold), SUBMIT_DESIGN);
    await sendAsBen(loadDesign(bronze), TEST_DESIGN);
    await source.setState(0, 'closed');
    await sendAsBen(loadDesign(gold), TEST_DESIGN);
    await expect
      .poll(async () => listGrades(await source.gradebook()), POLL)
      .toEqual({ Anna: [85, 100, 70], Ben: [70, 70, null] });
    const expected = await source.gradebook();
    expect(expected.rows.map(({ cells: [cell] }) => cell && getCountedAttempt(cell)?.row?.design)).toEqual([
      goldScores,
      bronzeScores,
    ]);

    const expectWholeCourse = async (owner: Instructor, record: ClassRecord) => {
      const gradebook = await owner.gradebook(record);
      expect(withoutIdentity(gradebook)).toEqual(withoutIdentity(expected));
      const { cells } = gradebook.rows.find(({ name }) => name === 'Anna') ?? expect.fail();
      const runs = await Promise.all(cells.map((cell) => replaySeatAttempt(owner.api, cell?.seat ?? '', 1)));
      expect(runs.map((run) => run.ok && run.value.session.report())).toMatchObject([
        { medal: 'gold', design: goldScores },
        report,
      ]);
    };
    const signIn = async ({ url, trainer }: TestServer) =>
      new Instructor(url, await trainer.signIn(origin.password));

    const other = await startTestServer();
    onTestFinished(() => other.close());
    const olga = await Instructor.add(other, 'Olga');
    await expectWholeCourse(
      olga,
      (await olga.load(await (await signIn(origin)).download(source.record))).class,
    );

    const { folder } = createTempDataFolder({});
    const [file, database] = [join(folder, 'class.backup'), openSqlite(':memory:')];
    await createBackup(origin.store.database, folder, file, () => false);
    await restoreBackup(database, folder, file);
    const restored = await startTestServer({ store: await ClassStore.open(database) });
    onTestFinished(() => restored.close());
    await expectWholeCourse(await signIn(restored), source.record);
  });
});

describe('an invalid archive', () => {
  const edit = (
    table: keyof ArchiveRecords['tables'],
    change: (row: SqlRow, index: number) => SqlRow | SqlRow[],
  ) =>
    toArchiveRecords({
      ...records.tables,
      [table]: records.tables[table]?.flatMap((row, index) => [change(row, index)].flat()),
    });
  const editCourse = (change: (settings: { course: object }) => object) =>
    edit('classes', (row, index) => {
      const settings = JSON.parse(String(row['settings']));
      return index > 0 ? row : { ...row, settings: JSON.stringify({ ...settings, ...change(settings) }) };
    });
  const foreignSeat = async () => (await bystander.gradebook()).rows[0]?.id ?? '';
  const CASES: Readonly<Record<string, () => unknown>> = {
    'is not an archive': () => [],
    'fails its checksum': () => JSON.parse(JSON.stringify(records).replaceAll('Anna', 'Anne')),
    'adds an account': () =>
      toArchiveRecords({
        ...records.tables,
        instructors: [{ id: 'x', name: 'x', login: 'x', password: 'x' }],
      } as object),
    'has an unknown column': () => edit('states', (row) => ({ ...row, extra: 1 })),
    'has a value of the wrong type': () => edit('seats', (row) => ({ ...row, seed: 'one' })),
    'has a duplicate row': () => edit('pieces', (row) => [row, row]),
    'lacks a level': () => edit('levels', () => []),
    'adds a row to another class': () =>
      edit('states', (row) => ({ ...row, class: bystander.activities[0] ?? '' })),
    'adds a row to another seat': async () => {
      const seat = await foreignSeat();
      return edit('adjustments', (row) => ({ ...row, seat }));
    },
    'adjusts another activity': () =>
      edit('adjustments', (row) => ({ ...row, activity: bystander.activities[0] ?? '' })),
    'lists another activity': () =>
      editCourse((settings) => ({
        course: { ...settings.course, activities: [...course.activities, ...bystander.activities] },
      })),
    'takes the ID of another course': () =>
      editCourse(({ course }) => ({ course: { ...course, id: bystander.record.id } })),
    'has a weight that is not a number': () => editCourse(() => ({ grading: { weight: 'heavy' } })),
    'has an impossible team size': () => editCourse(() => ({ teamSize: 50 })),
    'would break the class list': () => editCourse(() => ({ title: null })),
  };

  it.each(Object.entries(CASES))('that %s changes nothing', async (_, create) => {
    const body = gzipSync(strToU8(JSON.stringify(await create())), { level: 0 });
    const before = await dump(server);
    expect((await nina.upload(body)).code).toBe('archiveDamaged');
    expect(await dump(server)).toEqual(before);
  });

  it('cannot replace a level that other classes use', async () => {
    const [level] = records.tables.levels ?? [];
    const tampered = edit('levels', (row) => ({
      ...row,
      body: String(row['body']).replace('Your first', 'My first'),
    }));
    const loaded = await nina.upload(gzipSync(strToU8(JSON.stringify(tampered))));
    const [activity] = (await nina.gradebook(loaded.class)).activities;
    expect(await server.store.activityById(activity?.id ?? '')).not.toMatchObject({
      levelDigest: level?.['hash'],
    });
    expect(JSON.stringify(await server.store.level(String(level?.['hash'])))).toBe(level?.['body']);
  });

  it('is rejected if it is newer, cut short or too large', async () => {
    const newer = gzipSync(strToU8(JSON.stringify({ ...records, schema: '999-future' })));
    const megabyte = gzipSync(new Uint8Array(BYTES_PER_MB));
    const inflating = Buffer.concat(Array(ARCHIVE_LIMITS_MB.records + 1).fill(megabyte));
    const responses = await Promise.all(
      [newer, newer.slice(0, -100), inflating].map((body) => nina.upload(body)),
    );
    expect(responses.map(({ code }) => code)).toEqual(['archiveTooNew', 'archiveDamaged', 'tooLong']);
    const huge = { size: ARCHIVE_LIMITS_MB.file * BYTES_PER_MB + 1 } as File;
    const files = [zip.slice(0, -100), zipSync({ 'notes.txt': strToU8('Hello') })].map(
      (bytes) => new File([new Uint8Array(bytes)], 'a.zip'),
    );
    const results = await Promise.all([huge, ...files].map((file) => readArchive(file, () => {})));
    expect(results.map((result) => !result.ok && result.error.code)).toEqual([
      'tooLong',
      'archiveDamaged',
      'archiveDamaged',
    ]);
  });
});
