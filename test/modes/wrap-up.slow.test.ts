import { loadLevel } from 'virtual:levels';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { simVersion } from '#domain';
import { isWrappingUp, WRAP_UP_MS } from '#domain/selectors';
import { ms } from '#kernel';
import { openAnySave } from '#released';
import { fullLog, reportAsItStands, type Session, sessionToRecordedRun } from '#session';
import { readCurrentRun } from '../../src/app/platform/store/runs.ts';
import { replayExamLab } from '../../src/server/verifier/replay-exam-lab.ts';
import { RunVerifier } from '../../src/server/verifier/run-verifier.ts';
import { caseIds, correctReportFor, wrappingUpSession } from '../support/cases.ts';
import { createPacedDesk } from '../support/class/paced-desk.ts';
import { labRunOf } from '../support/class/solution.ts';
import { MockBrowser } from '../support/lms/mock-browser.ts';
import { MoodleActivity } from '../support/lms/moodle-activity.ts';
import { savePackageRun } from '../support/lms/package-run.ts';
import { sample } from '../support/sample.ts';

const SEED = 7;

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

function verifyClassRun(session: Session) {
  const verifier = new RunVerifier();
  verifier.loadLevel('level', session.level);
  const parameters = { seat: 'seat', levelKey: 'level', seed: SEED, orders: [], oldestRules: simVersion };
  return verifier.verify({ ...parameters, isWhole: true, run: sessionToRecordedRun(session) });
}

describe.each(sample(caseIds, 3))('the wrap-up of %s', (id) => {
  let open: Session;
  let wrapUpFrom: number;
  const copy = () => open.fork(open.frame().world.now);
  beforeAll(() => {
    open = wrappingUpSession(id, SEED);
    wrapUpFrom = open.frame().world.goal.wrapUpFrom ?? 0;
  });

  it('is not skipped by a desk that catches up with a shared clock', () => {
    // If a command begins the wrap-up, the desk must already have submitted it.
    const lastCommandAt = fullLog(open).at(-1)?.at ?? 0;
    const session = open.fork(ms(Math.max(wrapUpFrom - 1, lastCommandAt)));
    const { setClassSpeed } = createPacedDesk(session, true);
    setClassSpeed('paused', 3_600_000);
    setClassSpeed(60, 3_600_000);
    vi.advanceTimersByTime(200);
    // A wrap-up that has already begun runs in real time.
    const expectedAt = lastCommandAt >= wrapUpFrom ? lastCommandAt + 200 : wrapUpFrom;
    expect([isWrappingUp(session.frame().world), session.frame().world.now]).toEqual([true, expectedAt]);
  });

  it('ends with a verified medal in a class and in an exam if the incident is never closed', async () => {
    expect(await verifyClassRun(open)).toMatchObject({ doubt: null, row: { isWrappingUp: true } });
    const session = copy();
    session.advanceTo(ms(wrapUpFrom + 2 * WRAP_UP_MS));
    expect(await verifyClassRun(session)).toMatchObject({
      doubt: null,
      row: { outcome: 'won', diagnosis: null },
      score: { points: 100, medal: 'gold' },
    });
    const lab = await replayExamLab(session.level, SEED, labRunOf(session), simVersion);
    expect(lab).toMatchObject({ report: { medal: 'gold' } });
  });

  it('earns gold as it stands, and is still open afterward', () => {
    const before = open.hash();
    expect(reportAsItStands(open)).toMatchObject({ outcome: 'won', medal: 'gold' });
    expect(open.hash()).toBe(before);
  });

  it('resumes on another computer under SCORM 1.2', async () => {
    const activity = new MoodleActivity('1.2');
    const content = { levels: [id], exam: null };
    const first = new MockBrowser();
    await savePackageRun(await first.open(activity, content), open);
    await first.dispatch('pagehide');
    expect(activity.result).toEqual({ score: '69', status: 'incomplete' });

    const level = await loadLevel(id);
    const stored = await readCurrentRun(await new MockBrowser().open(activity, content), id);
    const resumed = await openAnySave(stored?.save, () => level);
    const session = resumed.ok ? resumed.value : expect.fail(JSON.stringify(resumed.error));
    expect(session.hash()).toBe(open.hash());
    session.submit(correctReportFor(session));
    expect(session.report()).toMatchObject({ medal: 'gold', diagnosis: { grade: 'correct' } });
  });
});
