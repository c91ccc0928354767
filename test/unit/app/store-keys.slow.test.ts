import { loadLevelFiles } from 'virtual:level-files';
import { taskIndex } from 'virtual:performance-tasks';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { initI18n } from '#i18n';
import { createSession } from '#session';
import { createQuiz } from '../../../src/app/platform/progress/quiz.ts';
import { parseReviewSchedule, recordReview } from '../../../src/app/platform/progress/review-schedule.ts';
import { createInMemoryStore } from '../../../src/app/platform/store/key-value-store.ts';
import { defaultSettings } from '../../../src/app/platform/store/settings.ts';
import { isExportedKey, storeKeys } from '../../../src/app/platform/store/store-keys.ts';
import { watchStore } from '../../../src/app/platform/store/watched-store.ts';
import { loadLevelOrTask } from '../../../src/app/study/exam/load-level-or-task.ts';
import {
  EXAM_ID,
  exportText,
  finishExam,
  importText,
  LEVEL_ID,
  playRun,
  readStore,
  startExam,
} from '../../support/progress-transfer.ts';
import { openBrowser, stubBrowser } from '../../support/stub-browser.ts';

type Keys = typeof storeKeys;
type ExportedName = { [Name in keyof Keys]: Keys[Name]['field'] extends null ? never : Name }[keyof Keys];

interface Sample {
  /** What follows a prefix. */
  readonly suffix?: string;
  readonly older: unknown;
  /** The value after further work. */
  readonly newer: unknown;
  /** Other records that the value needs. */
  readonly context?: Readonly<Record<string, unknown>>;
}

const [half, finished] = [await playRun(1000, 2), await playRun(2000)];
const files = await loadLevelFiles(LEVEL_ID);
const taskId = taskIndex[0]?.id ?? expect.fail();
const task = createSession({ level: await loadLevelOrTask(taskId), seed: 1 });
const taskRun = { ...half, levelId: taskId, save: task.save() };
const card = recordReview(parseReviewSchedule(null), 'q', false, new Date(1000));
const quiz = createQuiz(['a', 'b'], 'end', 1);
const laterQuiz = { ...quiz, current: 1, submitted: 1 };
const answers = (...times: number[]) => ({
  version: 1,
  questions: { q: times.map((at) => ({ at, outcome: 'correct' })) },
  exams: [],
});
const reviewed = (time: number) => ({
  hash: `${time}`,
  levelId: LEVEL_ID,
  language: 'en',
  time,
  findings: [],
});
const results = (medal: string, runs: number) => ({
  version: 1,
  levels: { [LEVEL_ID]: { medal, bestLostUserMs: 5, runs, wins: runs } },
  position: `step-${runs}`,
});
const graded = finishExam(5000);

/** The type requires a sample for each exported key. */
const samples: Record<ExportedName, Sample> = {
  settings: { older: { ...defaultSettings, volume: 10 }, newer: { ...defaultSettings, volume: 20 } },
  progress: { older: results('bronze', 1), newer: results('gold', 2) },
  'level:': {
    suffix: `own.${LEVEL_ID}`,
    older: { version: 1, files, before: [] },
    newer: { version: 1, files: { ...files, 'level.yaml': `${files['level.yaml']}\n# Edited` }, before: [] },
  },
  'run:': { suffix: LEVEL_ID, older: { ...half, hints: { a: 2 }, laterField: [1] }, newer: finished },
  'set-aside:': { suffix: `${LEVEL_ID}:500`, older: half, newer: finished },
  'submitted-design:': { suffix: 'hash:55-design-small-office', older: { nodes: 1 }, newer: { nodes: 2 } },
  'seat-files:': {
    suffix: 'seat',
    older: { files: [], drafts: [] },
    newer: { files: [], drafts: [{ node: 'NODE1', path: 'C:\\a.ps1', text: 'exit' }] },
  },
  'cluster:': { suffix: 'own-1', older: { nodes: [{ name: 'A' }] }, newer: { nodes: [{ name: 'B' }] } },
  'sandbox-origin': { older: '#/a', newer: '#/b' },
  practice: { older: card, newer: recordReview(card, 'q', true, new Date(9000)) },
  'study:history': { older: answers(1), newer: answers(1, 2) },
  'study:findings': { older: [reviewed(1)], newer: [reviewed(1), reviewed(2)] },
  'study:placement': { older: quiz, newer: laterQuiz },
  'study:quiz': { older: quiz, newer: laterQuiz },
  'study:quiz-settings': { older: { length: 5 }, newer: { length: 20 } },
  'study:assessments': { older: { pretest: quiz }, newer: { pretest: laterQuiz, posttest: quiz } },
  'performance-tasks': { older: ['a'], newer: ['a', 'b'] },
  'task-run:': { suffix: taskId, older: taskRun, newer: { ...taskRun, updatedAt: 2000 } },
  'exam:': { suffix: EXAM_ID, older: startExam(5000), newer: graded.record },
  'exam-room:': {
    suffix: `${EXAM_ID}:5000:${LEVEL_ID}`,
    older: half,
    newer: finished,
    context: { [`exam:${EXAM_ID}`]: startExam(5000) },
  },
  'evidence:': {
    suffix: graded.key.slice('evidence:'.length),
    older: graded.evidence,
    newer: graded.evidence,
  },
};

async function browserWith(records: Readonly<Record<string, unknown>>) {
  const storage = createInMemoryStore();
  for (const [key, value] of Object.entries(records)) await storage.write(key, value);
  return openBrowser(storage);
}

const toJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));
const names = Object.keys(storeKeys);

beforeAll(async () => {
  await initI18n('en');
  stubBrowser();
});
afterAll(() => vi.unstubAllGlobals());

describe.each(names.filter(isExportedKey) as ExportedName[])('the key %s', (name) => {
  const { suffix = '', older, newer, context } = samples[name];
  const key = name + suffix;
  const open = (value: unknown) => browserWith({ ...context, [key]: value });
  const exportWith = async (value: unknown) => exportText(await open(value));

  it('reaches an empty browser, where a second import changes nothing', async () => {
    const [text, target] = [await exportWith(older), await openBrowser()];
    expect(await importText(target, text)).toMatchObject({ text: expect.stringMatching(/imported\.$/) });
    const after = await readStore(target);
    expect(after[key]).toEqual(toJson(older));
    await importText(target, text);
    expect(await readStore(target)).toEqual(after);
  });

  it('keeps newer work, also in a second import', async () => {
    const [text, target] = [await exportWith(older), await open(newer)];
    await importText(target, text);
    const after = await readStore(target);
    expect(after[key]).toEqual(toJson(newer));
    await importText(target, text);
    expect(await readStore(target)).toEqual(after);
  });

  if (
    !['keepOwn', 'unchangedSettings', 'bestResults', 'addLevel', 'addToArchive'].includes(
      storeKeys[name].merge,
    )
  )
    it('takes newer work from the file', async () => {
      const target = await open(older);
      await importText(target, await exportWith(newer));
      expect((await readStore(target))[key]).toEqual(toJson(newer));
    });

  it.each([null, 7, 'text', [{}], { version: 1, levelId: LEVEL_ID, save: {}, updatedAt: 9000 }])(
    'survives the value %j in a file',
    async (value) => {
      const { field } = storeKeys[name];
      const content = field === 'study' ? { [key]: value } : field === 'settings' ? value : [value];
      const target = await open(newer);
      await importText(
        target,
        JSON.stringify({ format: 'cluster-room-progress', version: 1, [field]: content }),
      );
      expect((await readStore(target))[key]).toEqual(toJson(newer));
    },
  );
});

it.each(names.filter((name) => !isExportedKey(name)))(
  'the key %s is neither exported nor imported',
  async (name) => {
    const key = name.endsWith(':') ? `${name}123456` : name;
    const text = await exportText(await browserWith({ [key]: { token: 'secret' } }));
    expect(text).not.toContain('secret');
    const target = await openBrowser();
    await importText(target, JSON.stringify({ ...JSON.parse(text), study: { [key]: { token: 'secret' } } }));
    expect(await target.storage.read(key)).toBeUndefined();
  },
);

it('a key that the table lacks is stored, and raises an error', async () => {
  const store = watchStore(createInMemoryStore());
  const defer = vi.spyOn(globalThis, 'queueMicrotask').mockImplementation(() => {});
  await store.write('run:a', 1);
  await store.update('study:forgotten', () => 2);
  const calls = [...defer.mock.calls];
  defer.mockRestore();
  expect(calls).toHaveLength(1);
  expect(calls[0]?.[0]).toThrow('"study:forgotten" is missing from storeKeys');
  expect(await store.read('study:forgotten')).toBe(2);
});
