import { stock } from 'virtual:items';
import { vi } from 'vitest';
import {
  applyExamAction,
  createExamAttempt,
  createExamEvidence,
  formatCertificateNumber,
  type GradableRunReport,
  getCorrectAnswer,
  gradeExam,
} from '#exam';
import type { ScormVersion } from '#lms';
import { createSession, getExamReport, getOutcome, runScript, type Session } from '#session';
import { addRunToProgress, parseProgress } from '../../../src/app/platform/progress/progress.ts';
import type { KeyValueStore } from '../../../src/app/platform/store/key-value-store.ts';
import { openExamRecord, startAttempt } from '../../../src/app/study/exam/exam-record.ts';
import { loadLevelOrTask } from '../../../src/app/study/exam/load-level-or-task.ts';
import { hashQuestionBank } from '../../../src/app/study/exam/question-bank.ts';
import type { ScormFixture, ScormRunFixture } from '../../../test/released/fixture-types.ts';
import { diagnosedSolutionOf } from '../../../test/support/cases.ts';
import { play, type Solution, splitSolution } from '../../../test/support/class/solution.ts';
import { SMALL_CHALLENGE } from '../../../test/support/designs/challenge-runs.ts';
import { MockBrowser } from '../../../test/support/lms/mock-browser.ts';
import { MoodleActivity } from '../../../test/support/lms/moodle-activity.ts';
import { savePackageRun, toRunRecord } from '../../../test/support/lms/package-run.ts';
import { getDesignSolution } from './design-solution.ts';
import { settle, writeJsonFixture } from './recording.ts';

const SEED = 7;

type Stage = 'running' | 'won' | 'lost';
type Work = Pick<ScormFixture, 'runs' | 'exam'>;

/** A package with labs and how far each one is played, or an exam and whether it is finished. */
type Attempt = { readonly version: ScormVersion } & (
  | { readonly labs: Readonly<Record<string, Stage>> }
  | { readonly exam: string; readonly isFinished: boolean }
);

const ATTEMPTS: Readonly<Record<string, Attempt>> = {
  'level-running': { version: '1.2', labs: { '04-first-virtual-server': 'running' } },
  'level-won': { version: '1.2', labs: { '28-the-red-light': 'won' } },
  'level-lost': { version: '2004', labs: { '06-somebody-elses-cluster': 'lost' } },
  'challenge-running': { version: '1.2', labs: { [SMALL_CHALLENGE]: 'running' } },
  'challenge-submitted': { version: '2004', labs: { [SMALL_CHALLENGE]: 'won' } },
  course: {
    version: '2004',
    labs: { '00-first-five-minutes': 'won', '05-a-log-that-lies': 'running', '28-the-red-light': 'running' },
  },
  'course-passed': {
    version: '1.2',
    labs: { '00-first-five-minutes': 'won', '02-two-of-everything': 'won' },
  },
  'exam-running': { version: '2004', exam: 'availability', isFinished: false },
  'exam-passed': { version: '1.2', exam: 'clusters-in-brief', isFinished: true },
};

/** Records what a release's SCORM packages store in the LMS and in the browser. */
export async function record(folder: string): Promise<void> {
  for (const [name, attempt] of Object.entries(ATTEMPTS)) {
    const { version } = attempt;
    const [activity, computer] = [new MoodleActivity(version), new MockBrowser()];
    const content =
      'labs' in attempt
        ? { levels: Object.keys(attempt.labs), exam: null }
        : { levels: [], exam: attempt.exam };
    const store = await computer.open(activity, { ...content, grading: 2 });
    const work = await ('labs' in attempt
      ? playLabs(store, attempt.labs)
      : takeExam(store, attempt.exam, attempt.isFinished));
    await settle();
    await computer.dispatch('pagehide');
    const browser: Record<string, unknown> = {};
    for (const key of await computer.storage.keys()) browser[key] = await computer.storage.read(key);
    const { stored, result } = activity;
    writeJsonFixture(folder, `scorm/${name}`, {
      version,
      content,
      stored,
      result,
      ...work,
      browser,
    } satisfies ScormFixture);
    vi.restoreAllMocks();
    vi.unstubAllGlobals();
  }
}

/** Plays a level up to a stage, and a copy of that run to its end. */
async function playLevel(id: string, seed: number, stage: Stage) {
  const level = await loadLevelOrTask(id);
  const solution = id === SMALL_CHALLENGE ? getDesignSolution() : diagnosedSolutionOf(level, seed);
  const nothing: Solution = { entries: [], endMs: 0 };
  const [played, remaining] = {
    running: splitSolution(solution),
    won: [solution, nothing] as const,
    lost: [{ entries: [], endMs: level.setup.deadlineMs + 1 }, nothing] as const,
  }[stage];
  const session = play(createSession({ level, seed }), played);
  const at = session.frame().world.now;
  const finished: Session = stage === 'running' ? play(session.fork(at), remaining) : session;
  if (stage === 'running') runScript(finished, [], level.setup.deadlineMs + 1);
  const { medal, lostUserMs } = finished.report();
  const fixture: ScormRunFixture = {
    at,
    commands: session.log().length,
    outcome: session.frame().world.goal.outcome,
    remaining: remaining.entries,
    final: { medal, lostUserMs },
  };
  return { session, finished, fixture };
}

async function playLabs(store: KeyValueStore, labs: Readonly<Record<string, Stage>>): Promise<Work> {
  const runs: Record<string, ScormRunFixture> = {};
  for (const [id, stage] of Object.entries(labs)) {
    const { session, fixture } = await playLevel(id, SEED, stage);
    await savePackageRun(store, session);
    if (getOutcome(session) !== 'running')
      await store.update('progress', (value) => addRunToProgress(parseProgress(value), id, session.report()));
    runs[`run:${id}`] = fixture;
  }
  return { runs };
}

/** Answers every question but the first correctly, and plays half of each lab. */
async function takeExam(store: KeyValueStore, id: string, isFinished: boolean): Promise<Work> {
  const exam = stock.exams.find((one) => one.id === id);
  if (exam === undefined) throw new Error(`There is no exam ${id}`);
  const runs: Record<string, ScormRunFixture> = {};
  const reports = new Map<string, GradableRunReport>();
  let sitting = createExamAttempt(exam, stock, SEED);
  for (const [index, task] of [...sitting.tasks.entries()].slice(1)) {
    const item = stock.items.find((one) => one.id === task.id);
    sitting = applyExamAction(sitting, { act: 'goTo', task: index }, 1000);
    sitting = applyExamAction(
      sitting,
      item === undefined ? { act: 'beginRoom' } : { act: 'answer', answer: getCorrectAnswer(item) },
      1000,
    );
    if (task.kind !== 'room') continue;
    const { session, finished, fixture } = await playLevel(task.id, task.seed, 'running');
    const key = `exam-room:${id}:${SEED}:${task.id}`;
    await store.write(key, toRunRecord(session));
    runs[key] = fixture;
    reports.set(task.id, getExamReport(finished));
  }
  if (isFinished) sitting = applyExamAction(sitting, { act: 'finish' }, 2000);
  const record = await openExamRecord(store, id);
  const begunAt = Date.now();
  const attempt = { sitting, bank: hashQuestionBank(stock) };
  await record.change((before) => startAttempt(before, exam, attempt, begunAt));
  const result = gradeExam(exam, sitting, stock, reports);
  if (isFinished) {
    const [finishedAt, { points, isPassed }] = [Date.now(), result];
    const evidence = createExamEvidence(exam, stock, { begunAt, finishedAt, sitting, rooms: {}, result });
    const number = formatCertificateNumber(evidence);
    await store.write(`evidence:${number}`, evidence);
    await record.change((before) => ({
      ...before,
      running: null,
      past: [{ number, finishedAt, points, isPassed }],
    }));
  }
  return { runs, exam: { record: record.get(), points: result.points } };
}
