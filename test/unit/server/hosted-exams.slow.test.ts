import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { ChangeImpact, ClassRecord } from '#classroom';
import type {
  ExamEvidence,
  ExamResultAmendments,
  ExamSessionOverview,
  ExamSessionSettings,
  HostedExamResult,
} from '#exam';
import { hashOf } from '#kernel';
import { type ClassServer, ClassStore, createClassServer, openSqlite, VerifierProcess } from '#server';
import { checkEvidenceSignature, resolvePublicKey } from '../../../src/cli/check-signature.ts';
import { runSimCli } from '../../../src/cli/run.ts';
import { readQuestionBank } from '../../../src/courseware/questions/read-question-bank.ts';
import { Candidate } from '../../support/class/candidate.ts';
import { InstructorClient, RejectedRequestError } from '../../support/class/instructor-client.ts';

const MINUTE = 60_000;
const NINE = Date.UTC(2026, 5, 1, 9);
const folder = mkdtempSync(join(tmpdir(), 'held-exams-'));
const questionBank = readQuestionBank();
let now = NINE;
let server: ClassServer;
let url: string;
let trainer: InstructorClient;

beforeAll(async () => {
  server = await createClassServer({
    createScormPackage: async () => null,
    store: await ClassStore.open(openSqlite(':memory:')),
    verifier: new VerifierProcess('never asked'),
    serveFile: (_, response) => response.end(),
    levels: { ids: () => [], load: () => null },
    exams: {
      exams: () => questionBank.exams,
      getQuestionBank: () => questionBank,
      level: () => null,
      validateQuestion: async () => null,
    },
    now: () => now,
    report: (error) => expect.unreachable(error.message),
  });
  url = await server.app.listen({ host: '127.0.0.1', port: 0 });
  trainer = new InstructorClient(url);
  await trainer.signIn(server.password);
});

afterAll(async () => {
  await server.close();
  rmSync(folder, { recursive: true });
});

const rejectionOf = (work: Promise<unknown>) =>
  work.then(
    () => 'nothing',
    (error: unknown) =>
      error instanceof RejectedRequestError ? `${error.status} ${error.message}` : String(error),
  );

function createExamSession(overrides: Partial<ExamSessionSettings> = {}): Promise<ClassRecord> {
  const defaults = { title: 'June', examId: 'clusters-in-brief', password: '', draw: 'same', keptDays: 365 };
  const window = { from: now, until: now + 60 * MINUTE };
  return trainer.request('POST', 'trainer/exams', {
    ...defaults,
    ...window,
    holdReview: false,
    ...overrides,
  });
}

/** Runs `sim evidence` and returns its exit code and output. */
async function runEvidenceCommand(evidence: ExamEvidence, key?: string): Promise<string> {
  const lines: string[] = [];
  const output = { line: (line: string) => lines.push(line), error: (line: string) => lines.push(line) };
  const file = join(folder, 'exam.json');
  writeFileSync(file, JSON.stringify(evidence));
  const code = await runSimCli(['evidence', file, ...(key === undefined ? [] : ['--key', key])], output);
  return `${code} ${lines.join('\n')}`;
}

const getOverview = (id: string) => trainer.request<ExamSessionOverview>('GET', `trainer/exams/${id}`);

async function joinAndStart(pin: string, name: string): Promise<Candidate> {
  const candidate = new Candidate(url, name);
  await candidate.join(pin);
  await candidate.begin();
  return candidate;
}

it('awards 1000 points for a perfect exam and does not reveal answer keys before the end', async () => {
  const { id, pin } = await createExamSession();
  const anna = await joinAndStart(pin, 'Anna');
  for (const { options, text } of anna.seat?.paper?.items ?? expect.fail()) {
    expect(options.map(({ isRight }) => isRight)).not.toContain(true);
    expect(Object.values(text).map(({ why }) => why)).toEqual([{}, {}]);
  }
  expect(await rejectionOf(anna.result())).toBe('409 noResult');
  await anna.answerAll(MINUTE, questionBank.items);
  expect((await getOverview(id)).candidates[0]).toMatchObject({
    name: 'Anna',
    done: 16,
    tasks: 16,
    points: null,
  });
  await anna.act(MINUTE, { act: 'finish' });
  expect((await anna.result()).evidence.result).toMatchObject({ points: 1000, isPassed: true });
  expect((await getOverview(id)).candidates[0]).toMatchObject({ points: 1000, isPassed: true });
});

/** Returns the question bank ID of the candidate's first question. */
function firstQuestionId({ seat }: Candidate): string {
  const question = seat?.paper?.items[0]?.text['en']?.question;
  return questionBank.items.find(({ text }) => text['en']?.question === question)?.id ?? expect.fail();
}

it('signs the evidence file so that tampering is detected', async () => {
  const { pin } = await createExamSession();
  const anna = await joinAndStart(pin, 'Anna');
  await anna.answerAll(MINUTE, questionBank.items);
  await anna.act(2 * MINUTE, { act: 'finish' });
  const { evidence } = await anna.result();
  const { key } = await trainer.request<{ key: string }>('GET', 'key');
  expect(await resolvePublicKey(url)).toEqual({ ok: true, value: key });
  expect(await runEvidenceCommand(evidence, key)).toMatch(
    /^0 [\s\S]*Signed with the key that you specified[\s\S]*Verification succeeded/,
  );
  expect(checkEvidenceSignature(evidence, null)).toMatchObject({
    isGood: true,
    text: expect.stringContaining('Use --key to verify the signer'),
  });
  expect(checkEvidenceSignature(evidence, 'A'.repeat(43))).toMatchObject({
    isGood: false,
    text: expect.stringContaining('not the key that you specified'),
  });
  const { checksum: _, signature, ...whole } = evidence;
  const better = { ...whole, finishedAt: whole.finishedAt - 1 };
  const forged = { ...better, checksum: hashOf(better), signature } as ExamEvidence;
  expect(await runEvidenceCommand(forged)).toMatch(/^1 [\s\S]*modified after it was signed/);
  expect(await runEvidenceCommand(forged, 'nobody')).toMatch(/^2 "nobody" is not a valid public key/);
});

it("ends a late starter's exam when the session closes, unless they have extra time", async () => {
  const { id, pin } = await createExamSession();
  now += 50 * MINUTE;
  const anna = await joinAndStart(pin, 'Anna');
  await trainer.unlock(id);
  const bert = await joinAndStart(pin, 'Bert');
  const [first] = (await getOverview(id)).candidates;
  await trainer.request('POST', `trainer/candidates/${first?.id}/extra`, { minutes: 5 });
  now += 12 * MINUTE;
  await anna.answerAll(12 * MINUTE, questionBank.items);
  await bert.answerAll(12 * MINUTE, questionBank.items);
  expect(first?.name).toBe('Anna');
  expect((await getOverview(id)).candidates).toMatchObject([
    { now: { isOver: false, extraMinutes: 5, late: 0 }, done: 16 },
    { now: { isOver: true, late: 16 }, points: 0 },
  ]);
  now += 4 * MINUTE;
  expect((await anna.result()).evidence.result.points).toBe(1000);
});

it('counts late answers if the instructor accepts them, and marks the earlier certificate as changed', async () => {
  const { id, pin } = await createExamSession();
  const anna = await joinAndStart(pin, 'Anna');
  await anna.answerAll(
    MINUTE,
    questionBank.items.filter(({ objective }) => objective !== '70-223.prepare-hardware'),
  );
  now += 31 * MINUTE;
  const before = await anna.result();
  await anna.answerAll(15 * MINUTE, questionBank.items);
  expect((await anna.result()).code).toBe(before.code);
  const [row] = (await getOverview(id)).candidates;
  await trainer.request('POST', `trainer/candidates/${row?.id}/late`, {});
  const after = await anna.result();
  expect([before.evidence.result.points < 1000, after.evidence.result.points]).toEqual([true, 1000]);
  expect(await runEvidenceCommand(after.evidence)).toMatch(/^0 [\s\S]*after the deadline was accepted/);
  const lookUp = (code: string) => trainer.request('GET', `certificates/${code}`);
  expect(await lookUp(before.code)).toMatchObject({ name: 'Anna', isChanged: true, points: 1000 });
  expect(await lookUp(after.code)).toMatchObject({ name: 'Anna', isChanged: false, points: 1000 });
  expect(await rejectionOf(lookUp('unknown'))).toBe('403 noCertificate');
});

it("rejects candidates outside the session's time window or without the password", async () => {
  const { pin } = await createExamSession({
    from: now + 5 * MINUTE,
    until: now + 60 * MINUTE,
    password: 'sesam',
  });
  const anna = new Candidate(url, 'Anna');
  expect(await rejectionOf(anna.join(pin))).toBe('401 needsPassword');
  expect(await rejectionOf(anna.join(pin, 'wrong'))).toBe('403 wrongPassword');
  await anna.join(pin, 'sesam');
  expect(await rejectionOf(anna.begin())).toBe('409 examNotOpen');
  now += 60 * MINUTE;
  expect(await rejectionOf(anna.begin())).toBe('409 examClosed');
  expect(await rejectionOf(createExamSession({ until: now }))).toBe('400 wrongWindow');
  expect(await rejectionOf(createExamSession({ examId: 'nothing' }))).toBe('404 noExam');
});

it("restores saved answers on a second computer and revokes the first computer's access", async () => {
  const { id, pin } = await createExamSession();
  const [first, second] = [await joinAndStart(pin, 'Anna'), new Candidate(url, 'anna')];
  await first.answerAll(MINUTE, questionBank.items);
  await second.join(pin);
  expect(await rejectionOf(second.begin())).toBe('404 noSeat');
  const [row] = (await getOverview(id)).candidates;
  expect(row?.isAskedFor).toBe(true);
  await trainer.answerRequests(id, true);
  const { acts, now: status } = await second.begin();
  expect([acts.length, status.begunAt]).toEqual([32, now]);
  expect(await rejectionOf(first.act(2 * MINUTE, { act: 'finish' }))).toBe('404 noSeat');
});

it('excludes a question that is withdrawn after an appeal and notifies candidates of their new results', async () => {
  const { id, pin } = await createExamSession();
  const anna = await joinAndStart(pin, 'Anna');
  await trainer.unlock(id);
  const bert = await joinAndStart(pin, 'Bert');
  const task = firstQuestionId(anna);
  await anna.answerAll(MINUTE, questionBank.items, (known) => known !== task);
  await bert.answerAll(MINUTE, questionBank.items);
  for (const one of [anna, bert]) await one.act(2 * MINUTE, { act: 'finish' });
  const before = [await anna.result(), await bert.result()];
  const news = () => anna.request<ExamResultAmendments>('GET', 'exam/result/news');
  await anna.request('POST', 'exam/appeals', { task, said: 'The question is unclear.' });
  expect(await rejectionOf(anna.request('POST', 'exam/appeals', { task, said: 'Again.' }))).toBe(
    '409 appealed',
  );
  expect(await rejectionOf(anna.request('POST', 'exam/appeals', { task: 'x', said: 'No.' }))).toBe(
    '404 noTask',
  );
  const [appeal] = (await getOverview(id)).appeals;
  expect(appeal).toMatchObject({ task, said: 'The question is unclear.', answer: null });
  await trainer.request('POST', `trainer/candidates/${appeal?.seat}/answer`, { task, answer: 'It is.' });
  expect(await news()).toMatchObject({ code: before[0]?.code, appeals: [{ answer: 'It is.' }] });
  const impact = await trainer.request<ChangeImpact>('POST', `trainer/classes/${id}/impact`, {
    withdrawnTask: task,
  });
  expect(impact.trainees).toMatchObject([{ name: 'Anna', grades: [{ from: 94.6, to: 100 }] }]);
  expect((await anna.result()).code).toBe(before[0]?.code);
  await trainer.request('POST', `trainer/exams/${id}/withdrawn`, { task, why: 'It is unclear.' });
  const after = [await anna.result(), await bert.result()];
  const pointsOf = (results: readonly HostedExamResult[]) =>
    results.map(({ evidence }) => evidence.result.points);
  expect([pointsOf(before)[0], pointsOf(after)]).toEqual([946, [1000, 1000]]);
  expect(await news()).toMatchObject({ code: after[0]?.code, withdrawn: [{ task, why: 'It is unclear.' }] });
  expect(after.map(({ code }) => code)).not.toEqual(before.map(({ code }) => code));
  expect(await runEvidenceCommand(after[0]?.evidence ?? expect.fail())).toMatch(/^0 [\s\S]*Withdrawn/);
});

// This test must run last because it leaves the client address rate-limited.
it('rate-limits attempts to guess certificate codes', async () => {
  const responses = new Set<string>();
  for (let tries = 0; tries < 25; tries++)
    responses.add(await rejectionOf(trainer.request('GET', `certificates/${tries}`)));
  expect([...responses]).toEqual(['403 noCertificate', '429 tooManyTries']);
});
