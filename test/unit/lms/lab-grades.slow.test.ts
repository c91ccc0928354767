import { afterEach, describe, expect, it, vi } from 'vitest';
import { ms } from '#kernel';
import { computePackageResult, getRemainingRuns, packValue } from '#lms';
import { findAnswerHints, instantiateLevel, listAnswerKeys, type Session } from '#session';
import { packageAttempt } from '../../../src/app/lms/package-attempt.ts';
import { addRunToProgress, emptyProgress } from '../../../src/app/platform/progress/progress.ts';
import {
  archiveRun,
  hasGradedRunInProgress,
  parseRun,
  readArchivedRuns,
  readCurrentRun,
  restoreArchivedRun,
  writeCurrentRun,
} from '../../../src/app/platform/store/runs.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { correctReportFor, wrappingUpSession } from '../../support/cases.ts';
import { MockBrowser, type PackageContent } from '../../support/lms/mock-browser.ts';
import { MoodleActivity } from '../../support/lms/moodle-activity.ts';
import { savePackageRun, toRunRecord } from '../../support/lms/package-run.ts';

const CASE = '27-not-arrived';
const content: PackageContent = { levels: [CASE], exam: null, grading: 2 };
const NO_RESULT = { score: undefined, status: 'incomplete' };
const wrappingUp = wrappingUpSession(CASE, 7);
const closed = wrappingUp.fork(wrappingUp.frame().world.now);
closed.submit(correctReportFor(closed));

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

describe.each(['1.2', '2004'] as const)('SCORM %s lab grades', (version) => {
  /** Each visit is on a different computer. */
  const visit = (activity: MoodleActivity, packaged = content) =>
    new MockBrowser().open(activity, packaged, { mode: 'normal' });

  it.each([1, 2] as const)(
    'ignores imported medals, imported runs and practice under policy %i',
    async (grading) => {
      const activity = new MoodleActivity(version);
      const store = await visit(activity, { ...content, grading });
      await store.write('progress', addRunToProgress(emptyProgress, CASE, closed.report()));
      await writeCurrentRun(store, toRunRecord(wrappingUp));
      await savePackageRun(store, closed, 'practice');
      await (await visit(activity, { ...content, grading })).write('settings', {});
      expect(activity.result).toEqual(NO_RESULT);
    },
  );

  it('keeps a run graded on another computer, but not after it has been archived or exported', async () => {
    const activity = new MoodleActivity(version);
    await savePackageRun(await visit(activity), wrappingUp);
    const store = await visit(activity);
    expect(await hasGradedRunInProgress(store, CASE)).toBe(true);
    expect(parseRun(await store.read(`run:${CASE}`), CASE)).not.toHaveProperty('isGraded');
    await archiveRun(store, CASE);
    await restoreArchivedRun(store, (await readArchivedRuns(store))[0] ?? expect.fail());
    expect(await hasGradedRunInProgress(store, CASE)).toBe(false);
  });

  it.each([
    ['after 30 seconds', () => vi.advanceTimersByTimeAsync(30_000)],
    ['when the page closes', (computer: MockBrowser) => computer.dispatch('pagehide')],
  ])('sends the time that has passed since the last command %s', async (_, wait) => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const [activity, computer] = [new MoodleActivity(version), new MockBrowser()];
    const store = await computer.open(activity, content, { mode: 'normal' });
    const session = wrappingUp.fork(ms(1000));
    await savePackageRun(store, session);
    session.advanceTo(ms(2000));
    await savePackageRun(store, session, 'resumed');
    await wait(computer);
    expect(await readCurrentRun(await visit(activity), CASE)).toMatchObject({ save: { at: 2000 } });
  });

  it('grades a wrap-up as it stands, and adds the diagnosis when the incident is closed', async () => {
    const activity = new MoodleActivity(version);
    await savePackageRun(await visit(activity), wrappingUp);
    expect(activity.result).toEqual({ score: '70', status: version === '1.2' ? 'incomplete' : 'passed' });
    expect(activity.isComplete).toBe(false);
    await savePackageRun(await visit(activity), closed, 'resumed');
    expect([activity.result, activity.isComplete]).toEqual([{ score: '100', status: 'passed' }, true]);
  });

  it('follows a run that gets worse, but keeps what a restarted run had earned', async () => {
    const rewound = wrappingUp.fork(ms(1));
    const [undone, restarted] = [new MoodleActivity(version), new MoodleActivity(version)];
    await savePackageRun(await visit(undone), wrappingUp);
    await savePackageRun(await visit(undone), rewound, 'resumed');
    expect([undone.result.score, undone.result.status === 'passed']).toEqual(['0', false]);
    await savePackageRun(await visit(restarted), wrappingUp);
    await savePackageRun(await visit(restarted), rewound, 'new');
    expect(restarted.result).toEqual({ score: '70', status: 'passed' });
  });

  it('remembers that the answer hint was opened for a seed', async () => {
    const activity = new MoodleActivity(version);
    await savePackageRun(await visit(activity), wrappingUp, 'new', findAnswerHints(wrappingUp.level));
    await savePackageRun(await visit(activity), closed);
    expect(activity.result).toEqual({ score: '70', status: 'passed' });
  });

  it.each([
    ['the same cause', true, '70'],
    ['a different cause', false, '100'],
  ])('after the answer hint, grades a new seed with %s', async (_, isSame, score) => {
    const keysOf = (seed: number) => listAnswerKeys(instantiateLevel(getBuiltInLevel(CASE), seed));
    const seeds = Array.from({ length: 100 }, (__, index) => index + 8);
    const seed = seeds.find((one) => keysOf(one).some((key) => keysOf(7).includes(key)) === isSame);
    const next = wrappingUpSession(CASE, seed ?? expect.fail());
    next.submit(correctReportFor(next));
    const activity = new MoodleActivity(version);
    await savePackageRun(await visit(activity), wrappingUp, 'new', findAnswerHints(wrappingUp.level));
    await savePackageRun(await visit(activity), next);
    expect(activity.result.score).toBe(score);
  });

  it.each([
    ['a graded run with the same cause', 'new', true, '70'],
    ['a practice run with the same cause', 'practice', true, '70'],
    ['a graded run with a different cause', 'new', false, '100'],
  ] as const)('grades the run that follows the debrief of %s', async (_, credit, isSame, score) => {
    const keysOf = (seed: number) => listAnswerKeys(instantiateLevel(getBuiltInLevel(CASE), seed));
    const seeds = Array.from({ length: 100 }, (__, index) => index + 8);
    const seed = seeds.find((one) => keysOf(one).some((key) => keysOf(7).includes(key)) === isSame);
    const next = wrappingUpSession(CASE, seed ?? expect.fail());
    next.submit(correctReportFor(next));
    const undiagnosed = wrappingUp.fork(wrappingUp.frame().world.now);
    undiagnosed.submit({ type: 'closeIncident' });
    const activity = new MoodleActivity(version);
    await savePackageRun(await visit(activity), undiagnosed, credit);
    await savePackageRun(await visit(activity), next);
    expect(activity.result.score).toBe(score);
  });

  it('counts each run once toward the attempt limit', async () => {
    const activity = new MoodleActivity(version);
    const outline = { titles: {}, steps: [CASE], labs: { [CASE]: { attempts: 2 } } };
    const remainingAfter = async (session: Session, credit: 'new' | 'resumed') => {
      await savePackageRun(await visit(activity, { ...content, outline }), session, credit);
      const { config, grades } = packageAttempt.get() ?? expect.fail();
      return getRemainingRuns(config, grades.get(), CASE);
    };
    expect(await remainingAfter(wrappingUp, 'new')).toBe(1);
    expect(await remainingAfter(closed, 'resumed')).toBe(1);
    expect(await remainingAfter(wrappingUp, 'new')).toBe(0);
  });

  it('withholds a graded run in progress from a preview', async () => {
    const [activity, computer] = [new MoodleActivity(version), new MockBrowser()];
    await savePackageRun(await computer.open(activity, content), wrappingUp);
    expect(await readCurrentRun(await computer.open(activity, content, { mode: 'browse' }), CASE)).toBeNull();
    const resumed = await computer.open(activity, content, { mode: 'normal' });
    expect(await hasGradedRunInProgress(resumed, CASE)).toBe(true);
  });

  it('keeps the grade, the pass, the policy and the levels of an attempt from an earlier release', async () => {
    const activity = new MoodleActivity(version);
    const progress = packValue(['progress', { levels: { [CASE]: { medal: 'bronze' } } }]);
    const result =
      version === '1.2'
        ? { 'cmi.core.score.raw': '70', 'cmi.core.lesson_status': 'passed' }
        : { 'cmi.score.raw': '70', 'cmi.success_status': 'passed', 'cmi.exit': 'suspend' };
    activity.stored = { ...result, 'cmi.suspend_data': `writer~attempt~.${progress}` };
    const replacement = { ...content, levels: [CASE, '51-cable-the-cluster', '62-degraded-array'] };
    await (await visit(activity, replacement)).write('settings', {});
    expect(activity.result).toEqual({ score: '70', status: 'passed' });
    await savePackageRun(await visit(activity, replacement), closed, 'new', findAnswerHints(closed.level));
    expect(activity.result).toEqual({ score: '100', status: 'passed' });
  });
});

it('weights the labs of a plan, and passes without the ungraded ones', () => {
  const outline = { titles: {}, steps: [], labs: { a: { weight: 0 }, b: { weight: 2 } } };
  const config = { version: '2004', levels: ['a', 'b', 'c'], exam: null, outline } as const;
  const passed = (points: number) => ({ points, runs: 1, status: 'passed' }) as const;
  expect(computePackageResult(config, { policy: 2, labs: { b: passed(59.5) } })).toEqual({
    grade: 39.7,
    status: 'incomplete',
  });
  expect(computePackageResult(config, { policy: 2, labs: { b: passed(59.5), c: passed(100) } })).toEqual({
    grade: 73,
    status: 'passed',
  });
});
