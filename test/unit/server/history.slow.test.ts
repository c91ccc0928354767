import { gzipSync, strToU8 } from 'fflate';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { HistoryEntry } from '#classroom';
import { initI18n, loadTranslations } from '#i18n';
import { DAY_MS } from '#kernel';
import { ClassStore, openPostgres } from '#server';
import { gradebookTables } from '../../../src/app/classroom/instructor/course/gradebook-export.ts';
import { describeChange } from '../../../src/app/classroom/instructor/history/history-text.ts';
import { deleteExpiredClasses } from '../../../src/server/classes/retention.ts';
import { DetachedRows } from '../../../src/server/store/detached-rows.ts';
import { CLASS_TABLES } from '../../../src/server/store/tables.ts';
import { Instructor } from '../../support/class/archive-client.ts';
import { Candidate } from '../../support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { hasPostgres, TemporaryPostgres } from '../../support/class/temporary-postgres.ts';
import {
  outcomeOf,
  questionBank,
  startTestServer,
  type TestServer,
} from '../../support/class/test-server.ts';
import { findFreePort } from '../../support/free-port.ts';

const [LAB, QUIZ] = [0, 1];
const PLAN = [
  '00-first-five-minutes',
  { quiz: 'Check', topics: ['70-284.storage'], questions: 2, minutes: 10 },
];

describe.each(['SQLite', ...(hasPostgres() ? ['PostgreSQL'] : [])])('the history on %s', (database) => {
  let postgres: TemporaryPostgres | undefined;
  let server: TestServer;
  let course: CourseClient;
  let anna: CourseTrainee;
  let trainee: string;

  beforeAll(async () => {
    await initI18n('en');
    await loadTranslations();
    if (database === 'PostgreSQL') postgres = new TemporaryPostgres(await findFreePort());
    const store = postgres && (await ClassStore.open(await openPostgres(postgres.address)));
    server = store ? { ...(await startTestServer({ store })), store } : await startTestServer();
  });
  afterAll(async () => {
    await server.close();
    postgres?.close();
  });
  beforeEach(async () => {
    course = await CourseClient.create(server.trainer, PLAN);
    for (const index of [LAB, QUIZ]) await course.setState(index, 'open');
    anna = await CourseTrainee.join(server.url, course.record.pin, 'Anna');
    await anna.play(course.activities[LAB], 1, true);
    trainee = (await rowOf()).id;
  });

  const rowOf = async () => (await anna.progress()).trainee;
  const remove = (path: string) => server.trainer.request('DELETE', `trainer/${path}`);
  const removeWork = async (index: number, query = '') =>
    remove(`seats/${(await rowOf()).cells[index]?.seat}${query}`);
  const act = (n: number, action: 'restore' | 'purge' | 'void', id = course.record.id) =>
    outcomeOf(server.trainer.request('POST', `trainer/classes/${id}/history/${n}/${action}`, {}));
  const historyOf = async (id = course.record.id) =>
    (await server.trainer.request<{ history: HistoryEntry[] }>('GET', `trainer/classes/${id}/history`))
      .history;
  const countRows = async () =>
    (
      await Promise.all(
        [...CLASS_TABLES, 'classes'].map((one) => server.store.database.all(`select 1 from ${one}`)),
      )
    ).flat().length;

  it('keeps a student ID and email address through a rename, a removal and an archive, and from the trainee', async () => {
    const post = (path: string, body: object) => server.trainer.request('POST', path, body);
    const entry = { name: 'Anna Berg', studentId: 'st007', email: 'anna@example.org' };
    await post(`${course.path}/roster`, { names: [entry.name], details: [entry] });
    await post(`trainer/seats/${trainee}/name`, { name: entry.name });
    expect(JSON.stringify(await anna.progress())).not.toMatch(/st007|example\.org/);
    await remove(`seats/${trainee}`);
    expect(await act(1, 'restore')).toBe('ok');
    const instructor = new Instructor(server.url, await server.trainer.signIn(server.password));
    const { class: loaded } = await instructor.load(await instructor.download(course.record));
    expect((await instructor.gradebook(loaded)).rows).toMatchObject([{ ...entry, total: 100 }]);

    await post(`${course.path}/roster`, { names: [], details: [{ name: 'anna berg', email: '' }] });
    const gradebook = await course.gradebook();
    for (const sheet of ['grades', 'attempts', 'calculation'] as const) {
      const [header, first] = gradebookTables[sheet](gradebook);
      expect([header?.at(-1), first?.at(-1)]).toEqual(['Student ID', 'st007']);
    }
  });

  it('keeps the grade of a removed run, and restores the run without losing a newer one', async () => {
    const before = await rowOf();
    await removeWork(LAB);
    expect(await rowOf()).toMatchObject({ total: 100, cells: [null, null], grades: [{ isKept: true }, {}] });
    await anna.play(course.activities[LAB], 1, false);
    const newer = await rowOf();
    expect([newer.total, newer.cells[LAB]?.percent === 100]).toEqual([100, false]);
    expect(await act(1, 'restore')).toBe('ok');
    expect(await rowOf()).toEqual(before);
    expect(await historyOf(course.activities[LAB])).toMatchObject([
      {
        trainee: { name: 'Anna' },
        percent: 100,
        grade: 'kept',
        by: 'admin',
        restored: {},
        canRestore: false,
      },
      { kind: 'workRemoved', percent: newer.cells[LAB]?.percent, canRestore: true },
    ]);
    expect(await act(1, 'restore')).toBe('409 notRestorable');
  });

  it('keeps the grade that each rule selects among the removed attempts', async () => {
    await anna.play(course.activities[LAB], 2, false);
    await course.setRule('latest');
    const latest = (await rowOf()).total;
    await removeWork(LAB);
    expect([(await rowOf()).total, latest === 100]).toEqual([latest, false]);
    await course.setRule('best');
    expect((await rowOf()).total).toBe(100);
    expect((await historyOf()).map(describeChange)[1]).toContain('100 points if the best attempt counts');
  });

  it('tells an open lab the rule that is in effect', async () => {
    const { token } = await anna.enter(course.activities[LAB]);
    await course.setRule('first');
    const headers = { authorization: `Bearer ${token}` };
    const response = await fetch(`${server.url}/class/seat/grading`, { headers });
    expect(await response.json()).toEqual({ rule: 'first' });
  });

  it('does not restore a voided grade while a later entry voids it as well', async () => {
    await removeWork(LAB);
    await act(1, 'void');
    await anna.play(course.activities[LAB], 1, false);
    await removeWork(LAB, '?grade=void');
    expect(await act(2, 'restore')).toBe('409 restoreLaterVoidFirst');
    for (const n of [3, 2]) expect(await act(n, 'restore')).toBe('ok');
    expect((await rowOf()).total).toBe(100);
  });

  it('exports the history of a trainee under their current name', async () => {
    await removeWork(LAB);
    await remove(`seats/${trainee}`);
    await (await CourseTrainee.join(server.url, course.record.pin, 'Anna')).play(
      course.activities[LAB],
      1,
      true,
    );
    await act(2, 'restore');
    const listNames = async () =>
      new Set(
        gradebookTables
          .history(await course.gradebook())
          .slice(1)
          .map(([name]) => name),
      );
    expect(await listNames()).toEqual(new Set(['Anna 2']));
    await remove(`seats/${trainee}`);
    expect(await listNames()).toEqual(new Set(['Anna 2']));
  });

  it('voids a grade only on request, and exports the reason', async () => {
    await removeWork(LAB, '?grade=void&reason=Copied');
    expect((await rowOf()).total).toBeNull();
    await course.setState(LAB, 'closed');
    expect((await rowOf()).total).toBe(0);
    await act(1, 'restore');
    expect((await rowOf()).total).toBe(100);
    const lines = gradebookTables.history(await course.gradebook()).slice(1);
    expect(lines.map((line) => [line[0], ...line.slice(3)])).toEqual([
      ['Anna', 'admin', 'Work removed, grade voided: 100 points', 'Copied'],
      ['Anna', 'admin', 'Restored', ''],
    ]);
  });

  it('counts a lab whose only run was removed, and exports its kept grade as passed', async () => {
    await CourseTrainee.join(server.url, course.record.pin, 'Ben');
    await removeWork(LAB);
    await course.setState(LAB, 'closed');
    const gradebook = await course.gradebook();
    expect(gradebook.rows.map(({ total }) => total)).toEqual([100, 0]);
    expect(gradebookTables.calculation(gradebook)[1]?.slice(3, 9)).toEqual([100, 1, 1, 100, '', 'yes']);
  });

  it('counts a lab that was closed while its only participant was removed, once they are restored', async () => {
    await CourseTrainee.join(server.url, course.record.pin, 'Ben');
    const listTotals = async () => (await course.gradebook()).rows.map(({ total }) => total);
    await remove(`seats/${trainee}`);
    for (const index of [LAB, QUIZ]) await course.setState(index, 'closed');
    expect(await listTotals()).toEqual([null]);
    await act(1, 'restore');
    expect(await listTotals()).toEqual([100, 0]);
  });

  it.each([
    ['keeps the score of its answers', true, { status: 'graded', percent: 100, isPassed: true }],
    ['gives no grade without answers', false, { status: 'pending', percent: null }],
  ])('removing a quiz in progress %s, and leaves the quiz started', async (_, isAnswered, grade) => {
    const { token } = await anna.enter(course.activities[QUIZ]);
    const candidate = new Candidate(server.url, 'Anna').setToken(token);
    await candidate.begin();
    await candidate.answerAll(1000, questionBank().items, () => isAnswered);
    await removeWork(QUIZ);
    expect((await rowOf()).grades[QUIZ]).toMatchObject(grade);
    await course.setState(QUIZ, 'closed');
    expect((await course.gradebook()).activities[QUIZ]?.grading.isUnused).toBeUndefined();
  });

  it('restores a quiz result, an activity and a trainee, in an order that leaves nothing orphaned', async () => {
    const candidate = new Candidate(server.url, 'Anna').setToken(
      (await anna.enter(course.activities[QUIZ])).token,
    );
    await candidate.begin();
    await candidate.act(1000, { act: 'finish' });
    const adjustment = { override: 80, reason: 'Oral check' };
    await server.trainer.request(
      'POST',
      `trainer/seats/${trainee}/adjustments/${course.activities[QUIZ]}`,
      adjustment,
    );
    const { rows, activities } = await course.gradebook();
    await removeWork(QUIZ);
    await remove(`classes/${course.activities[QUIZ]}`);
    await remove(`seats/${trainee}`);
    expect(await course.gradebook()).toMatchObject({ rows: [], activities: [{ kind: 'lab' }] });
    expect(await outcomeOf(anna.progress())).toBe('404 noSeat');
    expect(await act(1, 'restore')).toBe('409 restoreActivityFirst');
    expect(await act(2, 'restore')).toBe('ok');
    expect(await act(1, 'restore')).toBe('409 restoreTraineeFirst');
    await server.trainer.unlock(course.record.id);
    await CourseTrainee.join(server.url, course.record.pin, 'Anna');
    for (const n of [3, 1]) expect(await act(n, 'restore')).toBe('ok');
    const restored = await course.gradebook();
    expect([restored.rows, restored.activities]).toEqual([rows, activities]);
  });

  it('restores a trainee beside a namesake who has work, and replaces one who has none', async () => {
    const listRows = async () => (await course.gradebook()).rows.map(({ name, total }) => [name, total]);
    await remove(`seats/${trainee}`);
    const namesake = await CourseTrainee.join(server.url, course.record.pin, 'Anna');
    await namesake.play(course.activities[LAB], 1, true);
    expect(await act(1, 'restore')).toBe('ok');
    expect(Object.fromEntries(await listRows())).toEqual({ 'Anna 2': 100, Anna: 100 });
    await remove(`seats/${trainee}`);
    await CourseTrainee.join(server.url, course.record.pin, 'Anna 2');
    await act(2, 'restore');
    expect(await listRows()).toHaveLength(2);
    expect(await historyOf()).toMatchObject([{ restoredAs: 'Anna 2' }, {}, { isReplaced: true }]);
  });

  it.each(['trainee', 'activity'])('restores the rest after a permanent deletion of the %s', async (kind) => {
    const paths = [`seats/${trainee}`, `classes/${course.activities[LAB]}`];
    for (const path of kind === 'trainee' ? paths.toReversed() : paths) await remove(path);
    expect([await act(2, 'purge'), await act(1, 'restore')]).toEqual(['ok', 'ok']);
    expect(await historyOf()).toMatchObject([{ canRestore: false }, { canRestore: false }]);
  });

  it('keeps the level of a removed lab, and deletes removed data on request or with its course', async () => {
    const withWork = await countRows();
    await remove(`courses/${course.record.id}/activities/${course.activities[LAB]}`);
    await server.trainer.createClass();
    await deleteExpiredClasses(server.store, server.app.log, Date.now() + 60 * DAY_MS);
    await act(1, 'restore');
    expect((await rowOf()).total).toBe(100);
    await removeWork(LAB);
    expect(await act(2, 'purge')).toBe('ok');
    expect(await countRows()).toBeLessThan(withWork);
    expect([(await rowOf()).total, await act(2, 'restore')]).toEqual([100, '409 notRestorable']);
    await remove(`seats/${trainee}`);
    await deleteExpiredClasses(server.store, server.app.log, Number.POSITIVE_INFINITY);
    expect(await countRows()).toBe(0);
  });

  describe('an activity whose seats are being moved', () => {
    const removeLab = () => outcomeOf(remove(`classes/${course.activities[LAB]}`));
    const countSeats = async () =>
      (await server.store.database.all('select 1 from seats where class = $1', course.activities[LAB] ?? ''))
        .length;
    /** Calls `action` before each further step, once only one of the two seats is in the lab. */
    function interrupt(action: () => Promise<unknown>) {
      const { write } = DetachedRows.prototype;
      const spy = vi.spyOn(DetachedRows.prototype, 'write').mockImplementation(async function (
        this: DetachedRows,
        work,
      ) {
        if ((await countSeats()) === 1) await action();
        return write.call(this, work);
      });
      onTestFinished(() => spy.mockRestore());
      return () => spy.mockRestore();
    }
    const kill = () => Promise.reject(new Error('The server was killed'));
    async function expireLeases() {
      vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 60_000 });
      await DetachedRows.cleanUp(server.store.database).finally(() => vi.useRealTimers());
    }
    beforeEach(async () => {
      await (await CourseTrainee.join(server.url, course.record.pin, 'Ben')).play(
        course.activities[LAB],
        1,
        false,
      );
    });

    it('stays removed and loses nothing if its removal or its restore is interrupted', async () => {
      const [{ rows }, rowCount] = [await course.gradebook(), await countRows()];
      for (const operation of [removeLab, () => act(1, 'restore')]) {
        const resume = interrupt(kill);
        expect(await operation()).toBe('500 failed');
        resume();
        expect([await countSeats(), (await anna.progress()).activities.length]).toEqual([1, 1]);
        await expireLeases();
        expect(await countSeats()).toBe(0);
      }
      expect(await act(1, 'restore')).toBe('ok');
      // The only new row is the history entry.
      expect([(await course.gradebook()).rows, await countRows()]).toEqual([rows, rowCount + 1]);
    });

    it('is not restored if one of its trainees is removed in the meantime', async () => {
      const { rows } = await course.gradebook();
      await removeLab();
      const resume = interrupt(() => remove(`seats/${trainee}`));
      expect([await act(1, 'restore'), await countSeats()]).toEqual(['409 restoreTraineeFirst', 0]);
      resume();
      for (const n of [2, 1]) expect(await act(n, 'restore')).toBe('ok');
      expect((await course.gradebook()).rows).toEqual(rows);
    });

    it('leaves no rows if its course is deleted in the meantime', async () => {
      const resume = interrupt(async () => {
        resume();
        await deleteExpiredClasses(server.store, server.app.log, Number.POSITIVE_INFINITY);
      });
      expect([await removeLab(), await countRows()]).toEqual(['ok', 0]);
    });
  });

  it('records changes to the grading policy, and is archived with its kept grades', async () => {
    await removeWork(LAB);
    await course.setRule('first');
    await course.update(LAB, { settings: { weight: 2, hints: false } });
    const changes = [
      { kind: 'ruleChanged', from: 'best', to: 'first' },
      { kind: 'settingChanged', setting: 'weight', from: 1, to: 2 },
    ];
    expect(await historyOf()).toMatchObject([{ canRestore: true }, ...changes]);
    const records = await server.trainer.request('GET', `trainer/classes/${course.record.id}/records`);
    const nina = await Instructor.add(server, 'Nina');
    const loaded = await nina.upload(gzipSync(strToU8(JSON.stringify(records))));
    expect(await nina.gradebook(loaded.class)).toMatchObject({
      rows: [{ total: 100 }],
      history: [{ grade: 'kept', canRestore: false }, ...changes],
    });
  });

  it('does not let a rename delete a roster entry that has a grade', async () => {
    await server.trainer.request('POST', `${course.path}/roster`, { names: ['Bert'] });
    const bert = (await course.gradebook()).rows.find(({ name }) => name === 'Bert');
    const adjustment = { override: 80, reason: 'Transfer' };
    await server.trainer.request(
      'POST',
      `trainer/seats/${bert?.id}/adjustments/${course.activities[LAB]}`,
      adjustment,
    );
    const rename = server.trainer.request('POST', `trainer/seats/${trainee}/name`, { name: 'Bert' });
    expect(await outcomeOf(rename)).toBe('409 nameTaken');
  });
});
