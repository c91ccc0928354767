import fastify from 'fastify';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { LogEntry } from '#classroom';
import type { ExamSessionSettings } from '#exam';
import { ms } from '#kernel';
import { ClassStore, openPostgres, openSqlite, RegistrationStore } from '#server';
import { deleteExpiredClasses } from '../../../src/server/classes/retention.ts';
import type { ExamSessionContent } from '../../../src/server/exam/exam-content.ts';
import { ExamStore } from '../../../src/server/exam/exam-store.ts';
import { LtiStore } from '../../../src/server/lti/lti-store.ts';
import { toJson } from '../../../src/server/store/json.ts';
import { hasPostgres, TemporaryPostgres } from '../../support/class/temporary-postgres.ts';
import { findFreePort } from '../../support/free-port.ts';

const common = {
  id: 'c1',
  pin: '123456',
  created: 1_800_000_000_000,
  title: 'T',
  titles: {},
  seeds: 'own',
} as const;
const lab = { ...common, kind: 'lab', levelId: 'l', levelHash: 'h', clock: 'own' } as const;
const hostedExam: ExamSessionSettings = {
  title: 'June',
  examId: 'e',
  from: 1,
  until: 2,
  password: '',
  draw: 'same',
  keptDays: 9,
};
const entry = (seq: number): LogEntry => ({
  seq,
  at: ms(seq * 1000),
  actor: 'trainee:1',
  command: { type: 'pauseNode', node: 'B' },
});
const state = {
  simVersion: 10,
  attempt: 1,
  have: 0,
  now: 5,
  hash: null,
  hints: 0,
  isHandRaised: false,
  isLent: false,
  isAsked: false,
};

let postgres: TemporaryPostgres | null = null;
afterAll(() => postgres?.close());

async function openTemporary() {
  postgres = new TemporaryPostgres(await findFreePort());
  return openPostgres(postgres.address);
}

describe.each([
  { name: 'SQLite', isAvailable: true, open: async () => openSqlite(':memory:') },
  { name: 'PostgreSQL', isAvailable: hasPostgres(), open: openTemporary },
])('class store in $name', ({ isAvailable, open }) => {
  let store: ClassStore;
  beforeAll(async () => {
    if (isAvailable) store = await ClassStore.open(await open());
  });
  afterAll(() => store?.database.close());

  it.runIf(isAvailable)('stores a class and rejects a duplicate PIN', async () => {
    expect(await store.addClass(lab)).toBe(true);
    expect(await store.addClass({ ...lab, id: 'c2' })).toBe(false);
    expect(await store.classBy('pin', '123456')).toEqual(lab);
  });

  it.runIf(isAvailable)('allows one seat per name', async () => {
    const seat = { id: 's1', classId: 'c1', name: 'Anna', seed: 7 };
    expect(await store.addSeat(seat, 'first', 1)).toBe(true);
    expect(await store.addSeat({ ...seat, id: 's2', name: 'ANNA' }, 'second', 2)).toBe(false);
    expect(await store.seatBy('token', 'second')).toBeNull();
    expect(await store.seatBy('token', 'first')).toMatchObject({ ...seat, class: lab });
  });

  it.runIf(isAvailable)('numbers instructor commands consecutively and ignores duplicates', async () => {
    const order = (id: string) => ({ id, to: 'all', at: null, say: id }) as const;
    expect(await store.addCommand('c1', order('a'), 10)).toBe(1);
    expect(await store.addCommand('c1', order('b'), 1_800_000_000_001)).toBe(2);
    expect(await store.addCommand('c1', order('a'), 12)).toBe(1);
    expect(await store.commandsAfter('c1', 1)).toEqual([{ ...order('b'), n: 2, given: 1_800_000_000_001 }]);
  });

  it.runIf(isAvailable)('stores logs in chunks', async () => {
    const chunk = (entries: readonly LogEntry[]) => ({
      ...state,
      seat: 's1',
      classId: 'c1',
      entries,
      heard: 1,
      acted: 1,
      seq: entries.at(-1)?.seq ?? 0,
    });
    await store.addChunks([chunk([entry(1), entry(2)]), chunk([entry(3)])]);
    expect(await store.state('s1')).toMatchObject({ attempt: 1, seq: 3 });
    expect((await store.entries('s1', { attempt: 1, seq: 1 })).map(({ seq }) => seq)).toEqual([2, 3]);
    // After a lost acknowledgment, a desk resends entries together with new ones.
    await store.addChunks([chunk([entry(3), entry(4)])]);
    await store.addChunks([chunk([entry(4), entry(5)])]);
    expect((await store.entries('s1', { attempt: 1, seq: 0 })).map(({ seq }) => seq)).toEqual([
      1, 2, 3, 4, 5,
    ]);
    await store.addChunks([{ ...chunk([]), attempt: 2, isNewAttempt: true }]);
    expect(await store.pastStates('s1', 1, 2)).toMatchObject([{ attempt: 1, seq: 5 }]);
    expect(await store.pastStates('s1', 2, 2)).toEqual([]);
  });

  it.runIf(isAvailable)('tracks results that have not been sent to the LMS', async () => {
    const lti = new LtiStore(store.database);
    const launched = { seat: 's1', platform: 'p', learner: 'l', lineItem: 'https://a.test/1' };
    await lti.seatLaunched(launched, { classId: 'c1', tokenHash: 'third' });
    expect(await store.seatBy('token', 'third')).toMatchObject({ id: 's1', name: 'Anna' });
    const news = async () =>
      (await lti.listPendingSeats()).map((one) => [one.seen === one.state, one.result, one.sent]);
    const getPending = async () => (await lti.listPendingSeats())[0] ?? expect.fail();
    const unscored = await getPending();
    expect(await news()).toEqual([[false, '', '']]);
    expect(await lti.saveResult(unscored, '70 Completed', 1_800_000_000_000)).toBe(true);
    expect(await lti.saveResult(unscored, '0 Completed', 1)).toBe(false);
    expect(await news()).toEqual([[true, '70 Completed', '']]);
    const scored = await getPending();
    await lti.recordRejection(scored, 'HTTP 422', 0);
    expect(await lti.listUndelivered('c1')).toMatchObject([{ name: 'Anna', result: '70 Completed' }]);
    await lti.markSent(scored);
    expect([await news(), await lti.listUndelivered('c1')]).toEqual([[], []]);
    await lti.saveResult(scored, '85 Completed', 1_800_000_000_001);
    expect(await getPending()).toMatchObject({ regradeUntil: 1_800_000_000_000 });
    await lti.seatLaunched(
      { ...launched, lineItem: 'https://a.test/2' },
      { classId: 'c1', tokenHash: 'third' },
    );
    expect(await lti.listPendingSeats()).toMatchObject([
      { lineItem: 'https://a.test/2', result: '85 Completed' },
    ]);
    expect([await lti.useNonce('n', 9e12), await lti.useNonce('n', 9e12)]).toEqual([true, false]);
    expect([await lti.useNonce('old', 1), await lti.useNonce('old', 1)]).toEqual([true, true]);
    expect(await lti.listUnlinkedSeats('c1')).toEqual([{ id: 's1', name: 'Anna', learner: 'l' }]);
  });

  it.runIf(isAvailable)('stores LTI registrations and single-use invitations', async () => {
    const registrations = new RegistrationStore(store.database);
    const url = 'https://a.test/';
    const platform = { issuer: url, clientId: 'c', deployments: [], login: url, token: url, keys: url };
    const key = await registrations.createInvitation();
    const redeem = () => registrations.redeemInvitation(key, () => registrations.save(platform));
    expect([await redeem(), await redeem()]).toEqual([true, false]);
    await registrations.save({ ...platform, audience: 'new' });
    const stored = await registrations.list();
    expect(stored).toMatchObject([{ platform: { ...platform, audience: 'new' } }]);
    expect(await registrations.remove(stored[0]?.id ?? '')).toBe(true);
    expect(await registrations.list()).toEqual([]);
  });

  it.runIf(isAvailable)(
    'stores exam data, deduplicates actions and keeps the latest run of each lab',
    async () => {
      const exams = new ExamStore(store.database);
      const of = { classId: 'c1', seat: 's1' };
      const paper = { simVersion: 10 } as ExamSessionContent;
      await store.db
        .insertInto('exams')
        .values({ class: 'c1', settings: toJson(hostedExam), paper: toJson(paper) })
        .execute();
      expect([await exams.settings('c1'), await exams.paper('c1')]).toEqual([hostedExam, paper]);
      const enrollment = { seed: 2 ** 32 - 1, salt: 5 };
      await store.addSeat({ id: 's1', classId: 'c1', name: 'Anna', seed: 7 }, 'third', 1, { enrollment });
      await exams.begin('s1', 1_800_000_000_000);
      await exams.begin('s1', 1_800_000_000_001);
      await exams.setExtraTime('s1', 15);
      expect(await exams.candidate('s1')).toMatchObject({
        seed: 2 ** 32 - 1,
        begunAt: 1_800_000_000_000,
        extraMinutes: 15,
        countsLate: false,
      });
      const finish = { at: 3, act: { act: 'finish' } } as const;
      const run = (now: number) => ({ r1: { entries: [], now, hash: '' } });
      const send = (now: number, arrived: number, isLate: boolean) =>
        exams.addUpdate(of, { from: 0, acts: [finish], rooms: run(now) }, { arrived, isLate });
      for (const [now, arrived] of [[1, 10] as const, [2, 20] as const]) await send(now, arrived, false);
      await send(3, 30, true);
      expect(await exams.actions('s1')).toEqual([{ ...finish, arrived: 10 }]);
      expect(await exams.runs('s1')).toMatchObject([{ arrived: 20, run: { now: 2 } }, { arrived: 30 }]);
      expect(await exams.appeal(of, { task: 't', said: 'No.' }, 1)).toBe(true);
      expect(await exams.appeal(of, { task: 't', said: 'No!' }, 2)).toBe(false);
      await exams.answerAppeal('s1', 't', 'Yes.');
      expect(await exams.appeals('c1')).toEqual([{ seat: 's1', task: 't', said: 'No.', answer: 'Yes.' }]);
      await exams.withdraw('c1', 't', 'Unclear', 3);
      expect(await exams.withdrawn('c1')).toEqual([{ task: 't', why: 'Unclear' }]);
    },
  );

  it.runIf(isAvailable)('deletes a class with all its data', async () => {
    await (await store.detachClasses(['c1']))?.discard();
    expect(await store.classBy('id', 'c1')).toBeNull();
    expect(await new LtiStore(store.database).listPendingSeats()).toEqual([]);
    expect(await store.seatBy('id', 's1')).toBeNull();
    expect(await store.entries('s1', { attempt: 1, seq: 0 })).toEqual([]);
    expect(await store.pastStates('s1', 1, 2)).toEqual([]);
    expect(await store.commandsAfter('c1', 0)).toEqual([]);
    const exams = new ExamStore(store.database);
    expect([await exams.settings('c1'), await exams.candidate('s1')]).toEqual([null, null]);
    expect([await exams.actions('s1'), await exams.runs('s1'), await exams.appeals('c1')]).toEqual([
      [],
      [],
      [],
    ]);
  });

  it.runIf(isAvailable)(
    'retains classes for 30 days and exam sessions until their certificates expire',
    async () => {
      const day = 24 * 3_600_000;
      const { log } = fastify();
      const exam = { kind: 'exam', examId: 'e', resultsKeptUntil: lab.created + 100 * day } as const;
      await store.addClass(lab);
      await store.addClass({ ...common, ...exam, id: 'c3', pin: '333333' });
      await deleteExpiredClasses(store, log, lab.created + 29 * day);
      expect(await store.classBy('id', 'c1')).not.toBeNull();
      await deleteExpiredClasses(store, log, lab.created + 31 * day);
      expect((await store.classes()).map(({ id }) => id)).toEqual(['c3']);
      await deleteExpiredClasses(store, log, lab.created + 101 * day);
      expect(await store.classes()).toEqual([]);
    },
  );
});
