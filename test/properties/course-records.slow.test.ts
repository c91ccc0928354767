import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { type ClassRecord, type Gradebook, isFinishedAttempt } from '#classroom';
import { initI18n, loadTranslations } from '#i18n';
import { AttemptVerifier } from '../../src/server/lab/attempt-verifier.ts';
import { Instructor } from '../support/class/archive-client.ts';
import { startTestServer, type TestServer } from '../support/class/test-server.ts';
import { anyStep, CourseModel, POLL, SlowYearVerifier, SOLO, type Step, TEAM, YEAR } from './course-model.ts';
import { PENDING, readArchivedWorkbook, readRecords, readViews, type Statements } from './course-views.ts';

const COURSES = Number(process.env['RANDOM_COURSES'] ?? 3);

/** The server's wait while verification is held up. Otherwise, a busy machine must not make a result pending. */
const HELD_WAIT_MS = 50;

const verifier = new SlowYearVerifier();
let server: TestServer;
let instructor: Instructor;
beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
  const { waitFor } = AttemptVerifier.prototype;
  vi.spyOn(AttemptVerifier.prototype, 'waitFor').mockImplementation(function (
    this: AttemptVerifier,
    lab,
    work,
  ) {
    Object.assign(this, { waitMs: verifier.isHeld ? HELD_WAIT_MS : 8000 });
    return waitFor.call(this, lab, work);
  });
  server = await startTestServer({ verifier, verificationWaitMs: HELD_WAIT_MS });
  instructor = await Instructor.add(server, 'Irene');
});
afterAll(async () => {
  await server.close();
  vi.restoreAllMocks();
});

const waitForGradebook = (record: ClassRecord): Promise<Gradebook> =>
  vi.waitFor(async () => {
    const gradebook = await instructor.gradebook(record);
    expect(gradebook.rows.flatMap(({ cells }) => cells).filter((cell) => cell?.isVerifying)).toEqual([]);
    return gradebook;
  }, POLL);

const listPending = (views: Record<string, Statements>) =>
  Object.values(views).flatMap((view) => Object.keys(view).filter((subject) => view[subject] === PENDING));

/** `outdated` lists the beginnings of the subjects that work has changed since the views were read. */
function expectAgreement(
  views: Record<string, Statements>,
  records: Statements,
  outdated: readonly string[] = [],
): void {
  const isFinal = ([subject, value]: readonly [string, string]) =>
    value !== PENDING && !outdated.some((start) => subject.startsWith(start));
  for (const [name, view] of Object.entries(views))
    expect(records, name).toMatchObject(Object.fromEntries(Object.entries(view).filter(isFinal)));
}

/** Checks that each recorded attempt has figures that the trainee's browser had at its end or at a deadline. */
function expectTrueFigures({ rows }: Gradebook, { facts }: CourseModel): void {
  for (const cell of rows.flatMap(({ cells }) => cells))
    for (const one of cell?.attempts ?? []) {
      const points = isFinishedAttempt(one) && { points: one.score?.points };
      expect(one.doubt).toBeNull();
      expect(facts.get(`${cell?.seat} ${one.attempt}`)).toContainEqual({
        now: one.row?.now,
        hints: one.hints,
        ...points,
      });
    }
}

let pendingStatements = 0;

/** Compares what the views state before and after the years are verified with the final records. */
async function look(model: CourseModel): Promise<Gradebook> {
  const early = await readViews(server.url, instructor, model);
  verifier.release();
  const advanced = await model.submitDueReports();
  const outdated = advanced.flatMap((name) => [`${name} ${TEAM} `, `${name} total`]);
  const gradebook = await waitForGradebook(model.course.record);
  const late = await vi.waitFor(async () => {
    const views = await readViews(server.url, instructor, model);
    expect(listPending(views)).toEqual([]);
    return views;
  }, POLL);
  expectAgreement(early, readRecords(gradebook), outdated);
  expectAgreement(late, readRecords(gradebook));
  expectTrueFigures(gradebook, model);
  pendingStatements += listPending(early).length;
  return gradebook;
}

async function playCourse(steps: readonly Step[]): Promise<void> {
  const model = await CourseModel.create(server, instructor.client);
  try {
    verifier.hold();
    for (const step of steps) {
      // A removal waits for the grade that it keeps.
      if (step.kind === 'remove') verifier.release();
      await model.apply(step);
      // Unlike those that an instructor enters, these due dates are not whole minutes.
      if (step.kind === 'look' || step.kind === 'makeDue') await look(model);
      if (['look', 'makeDue', 'remove'].includes(step.kind)) verifier.hold();
    }
    const [archive, gradebook] = await Promise.all([instructor.download(model.course.record), look(model)]);
    const records = readRecords(gradebook);
    expect(records).toMatchObject(await readArchivedWorkbook(archive, gradebook));
    expect(readRecords(await waitForGradebook((await instructor.load(archive)).class))).toEqual(records);
  } finally {
    verifier.release();
    model.close();
  }
}

/** A day in which the labs are closed with work in progress, and the results are exported immediately. */
const EARLY_EXPORT: Step[] = [
  { kind: 'work', who: 'Anna', lab: SOLO, until: 'done' },
  { kind: 'restart', who: 'Anna', lab: SOLO },
  { kind: 'work', who: 'Ben', lab: SOLO, until: 'half' },
  { kind: 'ponder', who: 'Ben', lab: SOLO },
  { kind: 'work', who: 'Anna', lab: TEAM, until: 'half' },
  { kind: 'work', who: 'Anna', lab: YEAR, until: 'half' },
  ...[SOLO, TEAM, YEAR].map((lab) => ({ kind: 'close', lab }) as const),
  { kind: 'work', who: 'Ben', lab: SOLO, until: 'done' },
  { kind: 'work', who: 'Anna', lab: TEAM, until: 'done' },
];

/** A team lab becomes due before its report is written, and one member has an extension. */
const UNEQUAL_DEADLINES: Step[] = [
  { kind: 'work', who: 'Ben', lab: TEAM, until: 'nearlyDone' },
  { kind: 'adjust', who: 'Ben', lab: TEAM, change: 'extension' },
  { kind: 'makeDue', lab: TEAM },
];

it('every page and export of a course states the same results, or that they are pending', async () => {
  await fc.assert(fc.property(fc.array(anyStep, { minLength: 8, maxLength: 24, size: 'max' }), playCourse), {
    seed: 14,
    numRuns: 2 + COURSES,
    examples: [[EARLY_EXPORT], [UNEQUAL_DEADLINES]],
    // Shrinking replays whole courses, so it would take many minutes.
    endOnFailure: true,
  });
  expect(pendingStatements).toBeGreaterThan(0);
});
