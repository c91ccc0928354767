import { afterEach, expect, it, vi } from 'vitest';
import { type GradableRunReport, gradeExam } from '#exam';
import { ms } from '#kernel';
import { openAnySave } from '#released';
import { fullLog, getExamReport, runScript, type Session } from '#session';
import { lmsStatusStore } from '../../src/app/lms/lms-status.ts';
import type { KeyValueStore } from '../../src/app/platform/store/key-value-store.ts';
import { hasGradedRunInProgress, type RunRecord } from '../../src/app/platform/store/runs.ts';
import { parseExamRecord } from '../../src/app/study/exam/exam-record.ts';
import { loadLevelOrTask } from '../../src/app/study/exam/load-level-or-task.ts';
import { loadBankForRunningExam } from '../../src/app/study/exam/question-bank.ts';
import { MockBrowser } from '../support/lms/mock-browser.ts';
import { MoodleActivity } from '../support/lms/moodle-activity.ts';
import type { ScormFixture, ScormRunFixture } from './fixture-types.ts';
import { matchFixtureNames, readJsonFixture } from './fixtures.ts';

/** Removes the globals and spies of a mock browser. */
export function restoreGlobals(): void {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
}

export function loadScormFixture(release: string, name: string) {
  const fixture = readJsonFixture<ScormFixture>(`${release}/scorm/${name}.json`);
  const activity = Object.assign(new MoodleActivity(fixture.version), { stored: fixture.stored });
  // The replacement package is built with the current grading policy.
  const open = (computer = new MockBrowser()) =>
    computer.open(activity, { ...fixture.content, grading: 2 }, { mode: 'normal' });
  const openOnOriginalComputer = async () => {
    const computer = new MockBrowser();
    for (const [key, value] of Object.entries(fixture.browser ?? {}))
      await computer.storage.write(key, value);
    return open(computer);
  };
  return { ...fixture, activity, open, openOnOriginalComputer };
}

function play(session: Session, steps: ScormRunFixture['remaining']): void {
  for (const { at, command } of steps) {
    session.advanceTo(ms(at));
    session.submit(command);
  }
}

export async function resumeScormRun(store: KeyValueStore, key: string): Promise<Session> {
  expect(lmsStatusStore.get()).toMatchObject({ isForeign: false, isLong: false });
  const { save, levelId } = (await store.read(key)) as RunRecord;
  const level = await loadLevelOrTask(levelId);
  const opened = await openAnySave(save, () => level);
  return opened.ok ? opened.value : expect.fail(JSON.stringify(opened.error));
}

/** Checks the attempts that a release's SCORM packages stored. */
export function checkScormData(release: string): void {
  afterEach(restoreGlobals);

  const names = matchFixtureNames(release, /^scorm\/(.*)\.json$/);
  const isUnfinished = (name: string) =>
    Object.values(loadScormFixture(release, name).runs).some(({ outcome }) => outcome === 'running');

  it.each(names)(
    '%s keeps its grade and results after this release rewrites the suspend data',
    async (name) => {
      const { open, activity, result, runs, exam, content } = loadScormFixture(release, name);
      await (await open()).write('settings', { language: 'de' });
      const store = await open();
      expect(activity.result).toEqual(result);
      expect(await store.read(`exam:${content.exam}`)).toEqual(exam?.record);
      for (const [key, { at, commands, outcome, final }] of Object.entries(runs)) {
        const session = await resumeScormRun(store, key);
        const { now, goal } = session.frame().world;
        expect([now, fullLog(session).length, goal.outcome]).toEqual([at, commands, outcome]);
        if (outcome !== 'running') expect(session.report()).toMatchObject(final);
      }
    },
  );

  it.each(names.filter(isUnfinished))(
    '%s can be resumed, transferred to another computer and completed with its original medal',
    async (name) => {
      const { open, openOnOriginalComputer, runs } = loadScormFixture(release, name);
      for (const [key, { outcome, remaining, final }] of Object.entries(runs)) {
        if (outcome !== 'running') continue;
        const store = await openOnOriginalComputer();
        const session = await resumeScormRun(store, key);
        if (key.startsWith('run:')) expect(await hasGradedRunInProgress(store, session.level.id)).toBe(true);
        play(session, remaining);
        await store.update(key, (run) => ({
          ...(run as RunRecord),
          save: { ...session.save(), takenBack: 2 },
        }));
        const moved = await resumeScormRun(await open(), key);
        expect([moved.hash(), moved.takenBack()]).toEqual([session.hash(), 2]);
        runScript(moved, [], moved.level.setup.deadlineMs + 1);
        expect(moved.report().medal).toBe(final.medal);
      }
    },
  );

  it('an unfinished exam is graded with its original answer keys', async () => {
    const { open, content, runs, exam } = loadScormFixture(release, 'exam-running');
    const store = await open();
    const running =
      parseExamRecord(await store.read(`exam:${content.exam}`)).running ?? expect.fail('No exam');
    const reports = new Map<string, GradableRunReport>();
    for (const [key, { remaining }] of Object.entries(runs)) {
      const lab = await resumeScormRun(store, key);
      play(lab, remaining);
      runScript(lab, [], lab.level.setup.deadlineMs + 1);
      reports.set(lab.level.id, getExamReport(lab));
    }
    expect(reports.size).toBeGreaterThan(0);
    const bank = await loadBankForRunningExam(running);
    const rules = bank.exams.find(({ id }) => id === content.exam) ?? expect.fail('No rules');
    expect(gradeExam(rules, running.sitting, bank, reports).points).toBe(exam?.points);
  });
}
