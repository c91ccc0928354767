import { afterEach, describe, expect, it, vi } from 'vitest';
import { incidentStatuses } from '#domain';
import {
  buildClusterLog,
  listWindowsEvents,
  MAX_EVIDENCE,
  MAX_STATUS_UPDATES,
  rows,
} from '#domain/selectors';
import { ms } from '#kernel';
import { createSession, isRealTimeShift, openSave, type Session, START_REAL_TIME } from '#session';
import { addRunToProgress, emptyProgress } from '../../../src/app/platform/progress/progress.ts';
import { readCurrentRun, writeCurrentRun } from '../../../src/app/platform/store/runs.ts';
import { defaultSettings } from '../../../src/app/platform/store/settings.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { caseIds, correctReportFor, diagnosedSolutionOf, wrappingUpSession } from '../../support/cases.ts';
import { play, splitSolution } from '../../support/class/solution.ts';
import { currentLabIds } from '../../support/current-labs.ts';
import { MockBrowser } from '../../support/lms/mock-browser.ts';
import { MoodleActivity } from '../../support/lms/moodle-activity.ts';
import { savePackageRun } from '../../support/lms/package-run.ts';
import { listCorrectDiagnoses, playShift, shiftIds } from '../../support/real-time-shift.ts';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** Pins and replies up to the limits, at irregular times so that the log compresses poorly. */
function fillReport(session: Session): void {
  const { world } = session.frame();
  const entries = rows(world, 'node').flatMap(({ name: node }) => [
    ...listWindowsEvents(world, node).map(({ at, id }) => ({ source: 'event' as const, node, at, id })),
    ...buildClusterLog(world, node).lines.map(({ at, id }) => ({
      source: 'clusterLog' as const,
      node,
      at,
      id,
    })),
  ]);
  const pins = Array.from({ length: MAX_EVIDENCE }, (_, index) => ({
    type: 'pinEvidence' as const,
    ...(entries[Math.floor((index * entries.length) / MAX_EVIDENCE)] ?? expect.fail()),
  }));
  const posted = world.goal.incident?.updates.length ?? 0;
  const updates = Array.from({ length: MAX_STATUS_UPDATES - posted }, (_, index) => ({
    type: 'postStatusUpdate' as const,
    to: ['manager', 'waiting2', 'waiting10'][index % 3] ?? '',
    status: incidentStatuses[index % incidentStatuses.length] ?? 'resolved',
  }));
  const report = isRealTimeShift(world)
    ? { type: 'closeIncident' as const, diagnoses: listCorrectDiagnoses(session) }
    : correctReportFor(session);
  for (const [index, command] of [...pins, ...updates, report].entries()) {
    session.advanceTo(ms(session.frame().world.now + ((index * index * 7919) % 59_999)));
    expect(session.submit(command)).toMatchObject({ ok: true });
  }
}

it.each(caseIds)('%s with a full incident report resumes from SCORM 1.2 in another browser', async (id) => {
  const session = shiftIds.includes(id)
    ? playShift(createSession({ level: getBuiltInLevel(id), seed: 7 }))
    : wrappingUpSession(id, 7, [START_REAL_TIME]);
  fillReport(session);
  const activity = new MoodleActivity('1.2');
  const content = { levels: [id], exam: null };
  const first = new MockBrowser();
  const store = await first.open(activity, content);
  await store.write('settings', defaultSettings);
  const report = session.report();
  const bestTime = { seconds: 12_345, expertSeconds: 6789 };
  await store.write(
    'progress',
    addRunToProgress(emptyProgress, id, report, {
      bestTime,
      hasMark: true,
      ownBest: { userMs: report.lostUserMs, seconds: 5400 },
    }),
  );
  const save = structuredClone(session.save());
  await writeCurrentRun(store, {
    version: 1,
    levelId: id,
    save,
    outcome: 'won',
    hints: {},
    joined: [],
    updatedAt: 1,
  });
  await first.dispatch('pagehide');

  const other = await new MockBrowser().open(activity, content);
  const resumed = openSave((await readCurrentRun(other, id))?.save, () => getBuiltInLevel(id));
  expect(resumed.ok && resumed.value.hash()).toBe(session.hash());
  expect(await other.read('progress')).toMatchObject({
    levels: { [id]: { diagnosis: 'correct', bestTime } },
  });
});

describe.each(['1.2', '2004'] as const)('in SCORM %s', (version) => {
  it.each(currentLabIds)('%s is suspended, finished in another browser and graded', async (id) => {
    const level = getBuiltInLevel(id);
    const activity = new MoodleActivity(version);
    const open = (browser: MockBrowser) =>
      browser.open(activity, { levels: [id], exam: null, grading: 2 }, { mode: 'normal' });
    const [firstHalf, secondHalf] = splitSolution(diagnosedSolutionOf(level, 7));
    const suspended = play(createSession({ level, seed: 7 }), firstHalf);
    const first = new MockBrowser();
    await savePackageRun(await open(first), suspended);
    await first.dispatch('pagehide');

    const store = await open(new MockBrowser());
    const resumed = openSave((await readCurrentRun(store, id))?.save, () => level);
    if (!resumed.ok) expect.fail('The run could not be resumed');
    expect(resumed.value.hash()).toBe(suspended.hash());
    await savePackageRun(store, play(resumed.value, secondHalf), 'resumed');
    expect(activity.result).toEqual({ score: '100', status: 'passed' });
  });
});
