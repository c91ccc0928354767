import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { SignedExamEvidence } from '#exam';
import { getLevelActivity, type SaveFile } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';
import { wrappingUpSession } from '../../support/cases.ts';
import { Candidate } from '../../support/class/candidate.ts';
import { runEvidenceCommand } from '../../support/class/evidence-command.ts';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import { labRunOf, solvedLab } from '../../support/class/solution.ts';
import {
  deleteClasses,
  outcomeOf,
  questionBank,
  startSeededExam,
  startTestServer,
  type TestServer,
} from '../../support/class/test-server.ts';

const MINUTE = 60_000;
let now = Date.now();
let bank = questionBank();
let server: TestServer;
beforeAll(async () => {
  const exams = {
    exams: () => bank.exams,
    getQuestionBank: () => bank,
    level: getBuiltInLevel,
    validateQuestion: async () => null,
  };
  server = await startTestServer({ now: () => now, exams });
});
afterAll(() => server.close());
afterEach(() => deleteClasses(server));

const post = (path: string, body = {}) => server.trainer.request('POST', `trainer/${path}`, body);
const join = (pin: string, name: string) =>
  new InstructorClient(server.url).request<{ token: string }>('POST', 'join', { pin, name });

async function startExamSession(options: Parameters<InstructorClient['createExamSession']>[0] = {}) {
  const { id, pin } = await server.trainer.createExamSession({
    from: now,
    until: now + 10 * MINUTE,
    ...options,
  });
  const anna = await startSeededExam(server, pin, 'Anna');
  await anna.answerAll(0, bank.items);
  const row = async (name = 'Anna') =>
    (await server.trainer.getExamSession(id)).candidates.find((one) => one.name === name) ?? expect.fail();
  return { id, pin, anna, row, finish: () => anna.act(0, { act: 'finish' }) };
}

describe('a withheld review', () => {
  it('shows only the score until the instructor releases it, which also locks admission', async () => {
    const { id, pin, anna, finish } = await startExamSession({ holdReview: true });
    expect(await outcomeOf(anna.request('GET', 'exam/score'))).toBe('409 noResult');
    await finish();
    const requests = [
      anna.result(),
      anna.request('GET', 'exam/result/news'),
      anna.request('POST', 'exam/appeals', { task: 'x', said: 'x' }),
    ];
    expect(await Promise.all(requests.map(outcomeOf))).toEqual(Array(3).fill('409 reviewHeld'));
    expect(await anna.request('GET', 'exam/score')).toEqual({ points: 1000, isPassed: true });
    await post(`exams/${id}/release`);
    expect((await anna.result()).evidence.result.points).toBe(1000);
    expect(await outcomeOf(join(pin, 'Anna again'))).toBe('403 admissionLocked');
  });

  it('opens after the exam session closes, but not while a candidate with extra time is working', async () => {
    const { pin, anna, row, finish } = await startExamSession({ holdReview: true });
    await finish();
    await Candidate.start(server.url, pin, 'Bert');
    await post(`candidates/${(await row('Bert')).id}/extra`, { minutes: 5 });
    now += 12 * MINUTE;
    expect(await outcomeOf(anna.result())).toBe('409 reviewHeld');
    now += 4 * MINUTE;
    expect(await outcomeOf(anna.result())).toBe('ok');
  });
});

describe('admission', () => {
  it('can be locked for new names while candidates can still change computers', async () => {
    const { id, pin } = await startExamSession();
    await post(`classes/${id}/admission`, { isLocked: true });
    expect(await outcomeOf(join(pin, 'Bert'))).toBe('403 admissionLocked');
    expect(await join(pin, 'anna')).toMatchObject({ isTaken: true });
    await post(`classes/${id}/admission`, { isLocked: false });
    expect(await join(pin, 'Bert')).toMatchObject({ isTaken: false });
  });

  it.each(['denied', 'withdrawn'])('leaves the original seat alone when a request is %s', async (how) => {
    const { id, pin, anna, row } = await startExamSession();
    const other = new InstructorClient(server.url).setToken((await join(pin, 'Anna')).token);
    const { isAskedFor } = await row();
    const requests = await server.trainer.listRequests(id);
    await (how === 'denied'
      ? server.trainer.answerRequests(id, false)
      : other.request('DELETE', 'seat/request'));
    expect([isAskedFor, (await row()).isAskedFor]).toEqual([true, false]);
    await server.trainer.answerRequests(id, true, requests);
    expect([
      await outcomeOf(other.request('GET', 'seat')),
      await outcomeOf(anna.request('GET', 'exam')),
    ]).toEqual(['404 noSeat', 'ok']);
  });

  it('creates the seat and the candidate in one transaction', async () => {
    const { pin } = await startExamSession();
    await server.store.database.all(
      "create trigger full before insert on exam_seats begin select raise(abort, 'disk full'); end",
    );
    expect(await outcomeOf(join(pin, 'Bert'))).toBe('500 failed');
    await server.store.database.all('drop trigger full');
    expect(await join(pin, 'Bert')).toMatchObject({ isTaken: false });
  });
});

it.each([
  ['exclude', 1000],
  ['noCredit', 906],
])(
  'an unverifiable lab is flagged and gets no score until the instructor chooses %s',
  async (decision, points) => {
    const { anna, row, finish } = await startExamSession({ examId: 'exchange-clusters' });
    const task = anna.seat?.paper?.sitting.tasks.at(-1)?.id;
    await anna.submitLabs((id, seed) =>
      id === task ? { entries: [], now: 1, hash: '0'.repeat(16) } : solvedLab(getBuiltInLevel(id), seed),
    );
    await finish();
    expect(await row()).toMatchObject({ points: null, unverified: [{ task }] });
    expect(await outcomeOf(anna.result())).toBe('409 labUnverified');
    await post(`candidates/${(await row()).id}/lab`, { task, decision });
    expect(await row()).toMatchObject({ points, unverified: [] });
    expect(await runEvidenceCommand((await anna.result()).evidence)).toMatch(/^0 /);
  },
);

it('a lab that is in its wrap-up when the exam ends counts as done', async () => {
  const { anna, row, finish } = await startExamSession({ examId: 'exchange-clusters' });
  await anna.submitLabs((id, seed) => {
    const level = getBuiltInLevel(id);
    return getLevelActivity(level).hasDiagnosis
      ? labRunOf(wrappingUpSession(id, seed))
      : solvedLab(level, seed);
  });
  await finish();
  const { done, tasks } = await row();
  const saves = Object.values((await anna.result()).evidence.rooms) as readonly SaveFile[];
  expect([done, saves.some(({ level }) => getLevelActivity(level).hasDiagnosis)]).toEqual([tasks, true]);
});

it("evidence whose answer keys are no longer available is confirmed by the server's signature", async () => {
  bank = { ...bank, items: bank.items.map((item) => ({ ...item, options: item.options.toReversed() })) };
  const { anna, finish } = await startExamSession();
  bank = questionBank();
  await finish();
  const evidence = (await anna.result()).evidence as SignedExamEvidence;
  expect(await runEvidenceCommand(evidence, server.url)).toMatch(
    /^0 [\s\S]*The signature confirms the result/,
  );
  expect(await runEvidenceCommand(evidence)).toMatch(/^1 [\s\S]*Use --key/);
  expect(await runEvidenceCommand(evidence, 'A'.repeat(43))).toMatch(/^1 /);
});
