import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createExamAttempt } from '#exam';
import { packValue } from '#lms';
import { lmsStatusStore } from '../../../src/app/lms/lms-status.ts';
import type { KeyValueStore } from '../../../src/app/platform/store/key-value-store.ts';
import {
  canStartAttempt,
  openExamRecord,
  parseExamRecord,
  startAttempt,
} from '../../../src/app/study/exam/exam-record.ts';
import { readQuestionBank } from '../../../src/courseware/questions/read-question-bank.ts';
import { MockBrowser } from '../../support/lms/mock-browser.ts';
import { type LaunchMode, MoodleActivity } from '../../support/lms/moodle-activity.ts';

const EXAM = { levels: [], exam: 'clusters-in-brief' };
const EXAM_KEY = `exam:${EXAM.exam}`;
const NO_RESULT = { score: undefined, status: 'incomplete' };
const PASSED = { score: '94.6', status: 'passed' };

const bank = readQuestionBank();
const exam = bank.exams.find(({ id }) => id === EXAM.exam) ?? expect.fail();
const readRecord = async (store: KeyValueStore) => parseExamRecord(await store.read(EXAM_KEY));

async function startExam(store: KeyValueStore): Promise<void> {
  const sitting = createExamAttempt(exam, bank, 1);
  await store.update(EXAM_KEY, (stored) =>
    startAttempt(parseExamRecord(stored), exam, { sitting }, Date.now()),
  );
  await setImmediate();
}

async function finishExam(store: KeyValueStore, points: number): Promise<void> {
  await store.update(EXAM_KEY, (stored) => {
    const record = parseExamRecord(stored);
    const result = { number: `n${points}`, finishedAt: points, points, isPassed: points >= 700 };
    return { ...record, running: null, begun: [...record.begun, points], past: [...record.past, result] };
  });
  await setImmediate();
}

const pointsIn = async (store: KeyValueStore) => (await readRecord(store)).past.map(({ points }) => points);

let activity: MoodleActivity;
let computer: MockBrowser;
const open = (launch?: LaunchMode) => computer.open(activity, EXAM, launch);

function setUp(version: MoodleActivity['version']): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  activity = new MoodleActivity(version);
  computer = new MockBrowser();
}

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

describe.each(['1.2', '2004'] as const)('SCORM %s outages', (version) => {
  beforeEach(() => setUp(version));

  it.each([
    ['isOffline', 946, PASSED],
    ['isOffline', 0, { score: '0', status: 'failed' }],
    ['isFailing', 946, PASSED],
  ] as const)('after %s, delivers %i points before reporting success', async (outage, points, result) => {
    const store = await open();
    activity[outage] = true;
    await finishExam(store, points);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(lmsStatusStore.get().line).toBe('waiting');
    activity[outage] = false;
    await computer.dispatch('online');
    expect([activity.result, lmsStatusStore.get().line]).toEqual([result, 'arrived']);
    expect(await pointsIn(await new MockBrowser().open(activity, EXAM))).toEqual([points]);
  });

  it('delivers at the next visit, even if another computer was used in between', async () => {
    const store = await open();
    await store.write(EXAM_KEY, parseExamRecord({}));
    activity.isOffline = true;
    await finishExam(store, 946);
    await computer.dispatch('pagehide');
    activity.isOffline = false;
    await (await new MockBrowser().open(activity, EXAM)).write('settings', { language: 'de' });
    await open();
    expect(activity.result).toEqual(PASSED);
  });

  it('keeps the work of a visit in which every commit failed', async () => {
    activity.isFailing = true;
    await finishExam(await open(), 946);
    activity.isFailing = false;
    await open();
    expect(activity.result).toEqual(PASSED);
  });

  it('keeps a run that it cannot replay in the suspend data', async () => {
    const level = { levels: ['01-first-cluster'], exam: null };
    const part = packValue(['run:01-first-cluster', ['01-first-cluster', 'x', 9999, 1, 0, 'x', 0, []], {}]);
    activity.stored = { 'cmi.exit': 'suspend', 'cmi.suspend_data': `other.${part}` };
    for (const language of ['de', 'en']) {
      await (await computer.open(activity, level)).write('settings', { language });
      expect(lmsStatusStore.get().isForeign).toBe(true);
      expect(activity.stored['cmi.suspend_data']).toContain(part);
    }
  });
});

describe.each(['1.2', '2004'] as const)('SCORM %s attempts', (version) => {
  beforeEach(() => setUp(version));

  it('records no score when the package is only opened', async () => {
    await open();
    await computer.dispatch('pagehide');
    expect(activity.result).toEqual(NO_RESULT);
  });

  it('starts every attempt empty', async () => {
    for (const points of [300, 946]) {
      await finishExam(await open(), points);
      activity.startNewAttempt();
    }
    expect(await pointsIn(await open())).toEqual([]);
    expect(activity.result).toEqual(NO_RESULT);
  });

  it.each([
    [300, undefined],
    [300, 70],
    [800, 70],
  ])(
    'resumes an interrupted retake for credit after %i points (mastery score %s)',
    async (points, mastery) => {
      activity.masteryScore = mastery;
      const store = await open();
      await finishExam(store, points);
      await startExam(store);
      await computer.dispatch('pagehide');
      expect([activity.isComplete, activity.result.score]).toEqual([false, String(points / 10)]);
      const resumed = await new MockBrowser().open(activity, EXAM);
      expect((await readRecord(resumed)).running).not.toBeNull();
      await finishExam(resumed, 946);
      expect([activity.isComplete, activity.result]).toEqual([true, PASSED]);
    },
  );

  it('allows one sitting in each attempt if the package says so', async () => {
    const visit = () => new MockBrowser().open(activity, { ...EXAM, isOneSitting: true }, { mode: 'normal' });
    const canStart = async () => canStartAttempt(await readRecord(await visit()), exam, Date.now());
    await finishExam(await visit(), 300);
    expect(await canStart()).toBe(false);
    activity.startNewAttempt();
    expect(await canStart()).toBe(true);
  });

  it('isolates activities that use the same package', async () => {
    const other = new MoodleActivity(version, 2);
    await computer.open(other, EXAM);
    const store = await open();
    await store.write('evidence:n946', { points: 946 });
    await finishExam(store, 946);
    await finishExam(await computer.open(other, EXAM), 0);
    expect(other.result).toEqual({ score: '0', status: 'failed' });
    expect(await (await open()).read('evidence:n946')).toEqual({ points: 946 });
  });

  it('shares changes only between tabs of the same attempt', async () => {
    const channels: string[] = [];
    vi.stubGlobal(
      'BroadcastChannel',
      class extends EventTarget {
        constructor(name: string) {
          super();
          channels.push(name);
        }
      },
    );
    for (const one of [activity, activity, new MoodleActivity(version, 2)])
      await openExamRecord(await computer.open(one, EXAM), EXAM.exam);
    expect(channels.map((name) => name === channels[0])).toEqual([true, true, false]);
  });

  it('keeps a pass when a new version of the course has more levels', async () => {
    const store = await computer.open(activity, { levels: ['a', 'b'], exam: null });
    const gold = { points: 100, runs: 1, status: 'passed' };
    await store.write('grades', { policy: 1, labs: { a: gold, b: gold } });
    const longer = await computer.open(activity, { levels: ['a', 'b', 'c'], exam: null }, { mode: 'normal' });
    await longer.write('settings', {});
    expect(activity.result).toEqual({ score: '100', status: 'passed' });
  });
});

describe.each(['1.2', '2004'] as const)('SCORM %s ungraded modes', (version) => {
  beforeEach(() => setUp(version));

  it.each<LaunchMode>([{ mode: 'review' }, { mode: 'browse' }, { mode: 'normal', credit: 'no-credit' }])(
    '%o shows the attempt and changes nothing, then or later',
    async (launch) => {
      await finishExam(await open(), 300);
      const before = { ...activity.stored };
      const store = await open(launch);
      expect(await pointsIn(store)).toEqual([300]);
      await finishExam(store, 946);
      await computer.dispatch('pagehide');
      expect([activity.stored, lmsStatusStore.get().line]).toEqual([before, 'ungraded']);
      await open({ mode: 'normal' });
      expect(activity.result).toEqual({ score: '30', status: 'failed' });
    },
  );

  it('a preview cannot finish a sitting that is in progress', async () => {
    await startExam(await open());
    expect((await readRecord(await open({ mode: 'browse' }))).running).toBeNull();
    expect((await readRecord(await open())).running).not.toBeNull();
  });

  it('a preview does not use up the first attempt', async () => {
    await finishExam(await open({ mode: 'browse' }), 946);
    await computer.dispatch('pagehide');
    await open();
    expect(activity.result).toEqual(NO_RESULT);
  });
});
