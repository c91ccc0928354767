import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import {
  createExamAttempt,
  createExamEvidence,
  type ExamQuestion,
  formatCertificateNumber,
  gradeExam,
} from '#exam';
import { contentLanguageIds } from '#i18n/languages';
import { listExamInteractions, parseSuspendData, ScormConnection, type ScormVersion } from '#lms';
import type { KeyValueStore } from '../../../src/app/platform/store/key-value-store.ts';
import { parseExamRecord } from '../../../src/app/study/exam/exam-record.ts';
import { lmsLaunch } from '../../../src/app/study/exam/lms-launch.ts';
import {
  meetsPassingScore,
  offersCertificate,
  passingScore,
  setPassMark,
} from '../../../src/app/study/exam/passing-score.ts';
import { runClusterRoomCli } from '../../../src/cli/run.ts';
import { generateManifestXml } from '../../../src/cli/scorm-manifest.ts';
import { readQuestionBank } from '../../../src/courseware/questions/read-question-bank.ts';
import { MockBrowser } from '../../support/lms/mock-browser.ts';
import { MockScormPlatform } from '../../support/lms/mock-scorm-platform.ts';
import { MoodleActivity } from '../../support/lms/moodle-activity.ts';

const bank = readQuestionBank();
const exam = bank.exams.find(({ id }) => id === 'clusters-in-brief') ?? expect.fail();
const content = { levels: [], exam: exam.id };
const LOAD = { timeout: 5000 };

// The package loads this module on demand. Loading it here keeps that time out of the polls below.
beforeAll(async () => void (await import('../../../src/app/lms/load-interactions.ts')), 60_000);

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  setPassMark(undefined);
});

const keyOf = ({ kind, options }: ExamQuestion) =>
  options.filter(({ isRight }) => isRight || kind === 'sequence' || kind === 'match').map(({ id }) => id);

/** Stores an attempt in which the first `correct` of the 16 questions are answered correctly. */
async function takeExam(store: KeyValueStore, seed: number, correct: number) {
  const drawn = createExamAttempt(exam, bank, seed);
  const tasks = drawn.tasks.map((task, index) =>
    index < correct
      ? { ...task, answer: keyOf(bank.items.find(({ id }) => id === task.id) ?? expect.fail()), at: 1 }
      : task,
  );
  const sitting = { ...drawn, tasks, finishedAt: 1 };
  const result = gradeExam(exam, sitting, bank, new Map());
  const evidence = createExamEvidence(exam, bank, {
    begunAt: seed,
    finishedAt: seed + 1,
    sitting,
    rooms: {},
    result,
  });
  const number = formatCertificateNumber(evidence);
  await store.write(`evidence:${number}`, evidence);
  const { past, begun } = parseExamRecord(await store.read(`exam:${exam.id}`));
  const summary = { number, finishedAt: seed + 1, points: result.points, isPassed: result.isPassed };
  await store.write(`exam:${exam.id}`, {
    version: 1,
    running: null,
    begun: [...begun, seed],
    past: [...past, summary],
  });
  return evidence;
}

/** Wraps scorm-again as an activity. `passMark` is the LMS's own setting, from 0 to 100. */
function createActivity(version: ScormVersion, passMark?: number) {
  const platform = new MockScormPlatform(version);
  platform.passMark = passMark;
  const interactions = () =>
    Object.values(platform.stored?.cmi['interactions'] ?? {}) as Record<string, unknown>[];
  return {
    version,
    url: 'https://lms.test/',
    isOffline: false,
    player: () => platform.page(),
    platform,
    interactions,
  };
}

describe.each(['1.2', '2004'] as const)('SCORM %s', (version) => {
  it.each(contentLanguageIds)(
    'accepts the interactions for every question in %s and for a lab',
    (language) => {
      const { platform, interactions } = createActivity(version);
      const host = { now: () => 0, schedule: () => () => {}, onStatusChange() {} };
      const connection =
        ScormConnection.open({ parent: platform.page() } as never, version, host) ?? expect.fail();
      const common = { objective: '', isFlagged: false };
      const tasks = [
        ...bank.items.map((item) => ({
          ...common,
          kind: 'item' as const,
          id: item.id,
          at: 1,
          answer: keyOf(item),
        })),
        { ...common, kind: 'room' as const, id: '01-first-cluster', seed: 1, begunAt: 1, endedAt: 2 },
      ];
      const sitting = { exam: exam.id, seed: 1, now: 0, finishedAt: 2, tasks };
      const result = { points: 0, isPassed: false, objectives: [], rooms: { '01-first-cluster': 85 } };
      connection.addInteractions(
        listExamInteractions(
          version,
          { sitting, result, finishedAt: Date.now() },
          exam,
          bank.items,
          language,
        ),
      );
      connection.send({ grade: 0, status: 'failed' }, 'data');
      expect(platform.errors).toEqual([]);
      expect(interactions().map(({ result }) => result)).toEqual([
        ...bank.items.map(() => 'correct'),
        '0.85',
      ]);
      const texts = interactions().flatMap(({ id, student_response = '' }) => [id, student_response]);
      if (version === '1.2') for (const text of texts) expect(text).toMatch(/^[ -~]{1,254}$/);
    },
  );

  it('reports each attempt once across reloads, computers and a lost commit', async () => {
    const activity = createActivity(version);
    const [home, office] = [new MockBrowser(), new MockBrowser()];
    const ids = () => activity.interactions().map(({ id }) => String(id).split('--')[0]);
    const first = await takeExam(await home.open(activity, content), 1, 5);
    await expect.poll(ids, LOAD).toHaveLength(16);
    expect(activity.interactions().filter(({ result }) => result === 'correct')).toHaveLength(5);
    await home.open(activity, content);
    const store = await office.open(activity, content);
    activity.platform.isDown = true;
    const second = await takeExam(store, 2, 16);
    await office.dispatch('online');
    await office.dispatch('pagehide');
    expect(ids()).toHaveLength(16);
    activity.platform.isDown = false;
    await office.open(activity, content);
    await expect.poll(ids, LOAD).toHaveLength(32);
    for (const browser of [home, office]) await (await browser.open(activity, content)).write('settings', {});
    await home.dispatch('pagehide');
    await office.dispatch('pagehide');
    expect(ids()).toEqual([first, second].flatMap(({ sitting }) => sitting.tasks.map(({ id }) => id)));
    // Error 403 is how a SCORM 2004 LMS says that it has no pass mark.
    const errors = activity.platform.errors.map((error) => (error as unknown[]).slice(0, 2).join(' '));
    expect(errors.filter((error) => error !== 'cmi.scaled_passing_score 403')).toEqual([]);
  });

  // 12 correct answers earn 785 points, and 9 earn 605.
  it.each([
    { inPackage: undefined, inLms: undefined, correct: 12, needed: 700, status: 'passed' },
    { inPackage: 80, inLms: undefined, correct: 12, needed: 800, status: 'failed' },
    { inPackage: 80, inLms: 55, correct: 9, needed: 550, status: 'passed' },
    { inPackage: undefined, inLms: 78.5, correct: 12, needed: 785, status: 'passed' },
    { inPackage: undefined, inLms: 78.6, correct: 12, needed: 786, status: 'failed' },
  ])('shows and reports the same status for %o', async ({ inPackage, inLms, correct, needed, status }) => {
    const activity = createActivity(version, inLms);
    const browser = new MockBrowser();
    const store = await browser.open(activity, { ...content, ...(inPackage && { passMark: inPackage }) });
    const { result } = await takeExam(store, 1, correct);
    await expect.poll(activity.interactions, LOAD).toHaveLength(16);
    await browser.dispatch('pagehide');
    expect([passingScore.get(), meetsPassingScore(result)]).toEqual([needed, status === 'passed']);
    expect(activity.platform.grade).toEqual({ status, raw: String(result.points / 10) });
  });

  it('evaluates an earlier result again when the pass mark changes', async () => {
    const activity = createActivity(version);
    await takeExam(await new MockBrowser().open(activity, content), 1, 12);
    await expect.poll(activity.interactions, LOAD).toHaveLength(16);
    for (const [passMark, status] of [
      [90, 'failed'],
      [60, 'passed'],
    ] as const) {
      await new MockBrowser().open(activity, { ...content, passMark });
      expect(activity.platform.grade.status).toBe(status);
    }
  });
});

it('resends interactions that Moodle dropped while offline', async () => {
  const [online, offline] = [new MoodleActivity('1.2'), new MoodleActivity('1.2')];
  const reported = ({ stored }: MoodleActivity) =>
    parseSuspendData(stored['cmi.suspend_data'] ?? '').reported;
  const interactionsOf = ({ stored }: MoodleActivity) =>
    Object.fromEntries(Object.entries(stored).filter(([name]) => name.startsWith('cmi.interactions')));
  await takeExam(await new MockBrowser().open(online, content), 1, 12);
  await expect.poll(() => reported(online), LOAD).toHaveLength(1);
  const browser = new MockBrowser();
  const store = await browser.open(offline, content);
  const added = vi.spyOn(ScormConnection.prototype, 'addInteractions');
  offline.isOffline = true;
  await takeExam(store, 1, 12);
  await expect.poll(() => added.mock.calls).toHaveLength(1);
  expect(interactionsOf(offline)).toEqual({});
  offline.isOffline = false;
  await browser.dispatch('online');
  await expect.poll(() => interactionsOf(offline)).toEqual(interactionsOf(online));
});

it('reports questions and responses as text', () => {
  const options = ['x', 'y', 'z'].map((id) => ({ id, isRight: id !== 'y' }));
  const answers = { multiple: ['z', 'y'], sequence: ['z', 'x'], match: ['y', '', 'z'] };
  const kinds = ['multiple', 'sequence', 'match'] as const;
  const de = {
    question: 'Was prüfen Sie?',
    options: { x: 'Kabel', y: 'Lüfter', z: 'Dienst' },
    partners: { x: 'LED', y: 'Ohr', z: 'Log' },
    why: {},
  };
  const items = kinds.map((kind) => ({ id: kind, kind, objective: '', options, text: { de } }));
  const sitting = { tasks: kinds.map((id) => ({ kind: 'item', id, answer: answers[id] })) };
  const list = (version: ScormVersion) =>
    listExamInteractions(version, { sitting, finishedAt: 0 } as never, exam, items, 'de');
  expect(list('1.2').map((one) => [one['student_response'], one['correct_responses.0.pattern']])).toEqual([
    ['Luefter | Dienst', 'Kabel | Dienst'],
    ['1. Dienst | 2. Kabel', '1. Kabel | 2. Luefter | 3. Dienst'],
    ['Kabel = Ohr | Dienst = Log', 'Kabel = LED | Luefter = Ohr | Dienst = Log'],
  ]);
  expect(list('1.2')[0]).toMatchObject({ id: 'multiple--Was-pruefen-Sie', result: 'wrong' });
  expect(list('2004')[0]).toMatchObject({
    id: 'multiple',
    description: 'Was prüfen Sie?',
    learner_response: 'Lüfter | Dienst',
    result: 'incorrect',
  });
});

it('writes a pass mark to the manifest only if one is specified', () => {
  const manifest = { id: 'exam', title: 'Exam', files: ['index.html'] };
  expect(generateManifestXml({ ...manifest, version: '1.2', passMark: 80 })).toContain(
    '<adlcp:masteryscore>80</',
  );
  expect(generateManifestXml({ ...manifest, version: '2004', passMark: 55 })).toContain('Measure>0.55</');
  expect(generateManifestXml({ ...manifest, version: '1.2' })).not.toContain('mastery');
});

it.each([
  [exam.id, '800', 'from 1 to 100'],
  [exam.id, '7o', 'from 1 to 100'],
  ['course', '80', 'only to exams'],
])('rejects "scorm %s --pass-mark %s"', async (name, passMark, message) => {
  const lines: string[] = [];
  const add = (line: string) => void lines.push(line);
  expect(await runClusterRoomCli(['scorm', name, '--pass-mark', passMark], { line: add, error: add })).toBe(
    2,
  );
  expect(lines.join('\n')).toContain(message);
});

it('a review offers the certificate of a graded sitting, but not of a new one', async () => {
  const [activity, browser] = [new MoodleActivity('2004'), new MockBrowser()];
  const graded = await takeExam(await browser.open(activity, content), 1, 16);
  expect(offersCertificate(graded)).toBe(true);
  await browser.dispatch('pagehide');
  const practice = await takeExam(await browser.open(activity, content), 2, 16);
  expect(lmsLaunch.get()?.mode).toBe('review');
  expect([graded, practice].map(offersCertificate)).toEqual([true, false]);
});
