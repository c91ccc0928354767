import { levelIndex, loadLevel } from 'virtual:levels';
import { afterEach, expect, it, vi } from 'vitest';
import { findCountedAttempt, readDesign } from '#domain';
import { computePackageResult, listCondensedRuns, packValue } from '#lms';
import { openAnySave } from '#released';
import { createSession, listReferenceDesigns, type Session } from '#session';
import { createGradeRecord } from '../../../src/app/lms/legacy-grades.ts';
import { lmsStatusStore } from '../../../src/app/lms/lms-status.ts';
import { GRADES_KEY, parseGradeRecord } from '../../../src/app/lms/package-attempt.ts';
import { createInMemoryStore } from '../../../src/app/platform/store/key-value-store.ts';
import { readCurrentRun } from '../../../src/app/platform/store/runs.ts';
import { loadDesign, SMALL_CHALLENGE, TEST_DESIGN } from '../../support/designs/challenge-runs.ts';
import { MockBrowser } from '../../support/lms/mock-browser.ts';
import { MoodleActivity } from '../../support/lms/moodle-activity.ts';
import { savePackageRun } from '../../support/lms/package-run.ts';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const challengeIds = levelIndex.flatMap(({ id, kind }) => (kind === 'challenge' ? id : []));

/** Adds more commands than SCORM 1.2 can store. They are rejected, and their names do not compress. */
function addLongHistory(session: Session): void {
  for (let index = 1; index <= 600; index++)
    session.submit({ type: 'returnPart', device: Math.sin(index).toString(36).slice(-8) });
}

it.each(challengeIds)('two designs for %s leave 1,000 characters of SCORM 1.2 for other data', async (id) => {
  const level = await loadLevel(id);
  const [tested, current] = listReferenceDesigns(level).map(({ design }) => loadDesign(design));
  const session = createSession({ level, seed: 1 });
  for (const command of [tested, TEST_DESIGN, current]) session.submit(command ?? expect.fail());
  const [run] = listCondensedRuns(session.save());
  expect(run?.[7]).toHaveLength(3);
  expect(packValue(run).length).toBeLessThan(3096);
});

it('a challenge keeps its designs in SCORM 1.2 after a long editing history', async () => {
  const id = SMALL_CHALLENGE;
  const level = await loadLevel(id);
  const activity = new MoodleActivity('1.2');
  const content = { levels: [id], exam: null, grading: 2 } as const;
  const move = async (session: Session, credit: 'new' | 'resumed') => {
    const [here, there] = [new MockBrowser(), new MockBrowser()];
    await savePackageRun(await here.open(activity, content), session, credit);
    expect(lmsStatusStore.get()).toMatchObject({
      isLong: false,
      isCondensed: true,
      result: { status: 'passed', isResumable: credit === 'new' },
    });
    await here.dispatch('pagehide');
    const run = await readCurrentRun(await there.open(activity, content), id);
    await there.dispatch('pagehide');
    const opened = await openAnySave(run?.save, () => level);
    return opened.ok ? opened.value : expect.fail(JSON.stringify(opened.error));
  };
  const describe = (session: Session) => {
    const { world } = session.frame();
    return { current: readDesign(world), tested: findCountedAttempt(world)?.design };
  };
  const [tested, current] = listReferenceDesigns(level).map(({ design }) => loadDesign(design));
  const session = createSession({ level, seed: 1 });
  addLongHistory(session);
  for (const command of [tested, TEST_DESIGN, current]) session.submit(command ?? expect.fail());
  const resumed = await move(session, 'new');
  expect(describe(resumed)).toEqual(describe(session));
  expect(resumed.log()).toHaveLength(3);
  expect(activity.result).toEqual({ score: '100', status: 'incomplete' });

  addLongHistory(resumed);
  resumed.submit({ type: 'submitDesign', attempt: 1 });
  expect((await move(resumed, 'resumed')).report()).toMatchObject({
    medal: 'gold',
    design: resumed.report().design,
  });
  expect(activity.result).toEqual({ score: '100', status: 'passed' });
});

it.each([
  ['began without them', { '01-first-cluster': { points: 100, runs: 1, status: 'passed' } }, 100],
  ['has not begun', {}, 50],
] as const)('a replacement package with challenges, in an attempt that %s', async (_name, labs, grade) => {
  const store = createInMemoryStore();
  const config = {
    version: '2004',
    levels: ['01-first-cluster', SMALL_CHALLENGE],
    exam: null,
    grading: 2,
  } as const;
  const open = async () => {
    await createGradeRecord(store, config, { grade: 0, status: 'incomplete' });
    return parseGradeRecord(await store.read(GRADES_KEY));
  };
  await store.write(GRADES_KEY, { policy: 2, labs });
  await store.write(GRADES_KEY, {
    ...(await open()),
    labs: { '01-first-cluster': { points: 100, runs: 1 } },
  });
  expect(computePackageResult(config, await open()).grade).toBe(grade);
});
