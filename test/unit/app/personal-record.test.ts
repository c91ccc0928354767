import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { createSession, getTimedResult, runScript, type Session, type TimedResult } from '#session';
import { mergeProgress } from '../../../src/app/platform/progress/merge-progress.ts';
import { parseProgressFile } from '../../../src/app/platform/progress/parse-progress-file.ts';
import {
  addRunToProgress,
  emptyProgress,
  parseProgress,
} from '../../../src/app/platform/progress/progress.ts';
import { createProgressFile } from '../../../src/app/platform/progress/progress-file.ts';
import { defaultSettings } from '../../../src/app/platform/store/settings.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { wrappingUpSession } from '../../support/cases.ts';

const CASE = '27-not-arrived';
const REAL_TIME: Command = { type: 'startRealTime' };

/** Plays the reference solution in real-time mode, with a delay before its first step. */
function play(levelId: string, delayMs = 0): Session {
  const session = createSession({ level: getBuiltInLevel(levelId), seed: 1 });
  session.submit(REAL_TIME);
  const { reference, setup } = session.level;
  const script = reference.map((step, index) =>
    index === 0 ? { ...step, waitMs: step.waitMs + delayMs } : step,
  );
  runScript(session, script, setup.deadlineMs);
  return session;
}

const timeOf = (session: Session) => getTimedResult(session, session.report());

describe('the time to resolve', () => {
  it('grows with a delay, while the expert time for the seed stays the same', () => {
    const prompt = timeOf(play(CASE)) ?? expect.fail();
    expect(prompt.expertSeconds).toBe(prompt.seconds);
    const slow = timeOf(play(CASE, 180_000)) ?? expect.fail();
    expect(slow.expertSeconds).toBe(prompt.expertSeconds);
    expect(slow.seconds).toBeGreaterThan(prompt.seconds + 150);
  });

  it('allows the expert time to diagnose where the reference solution acts immediately', () => {
    const { seconds, expertSeconds } = timeOf(play('33-all-lamps-green')) ?? expect.fail();
    // Two minutes for the diagnosis, and 20 seconds for the call to the technician.
    expect(expertSeconds).toBe(seconds + 140);
  });

  it('counts only the incidents of a shift', () => {
    const shift = play('38-an-hour');
    const { seconds } = timeOf(shift) ?? expect.fail();
    expect(seconds).toBeGreaterThan(60);
    expect(seconds * 1000).toBeLessThan(shift.report().endedAtMs / 2);
  });

  it('requires a completed and safe run in real-time mode, and omits a failover test after the repair', () => {
    const close = (first: readonly Command[], ...last: readonly Command[]) => {
      const session = wrappingUpSession('47-failover-test', 101, first);
      for (const command of last) expect(session.submit(command).ok).toBe(true);
      runScript(session, [], session.level.setup.deadlineMs);
      expect(session.report().outcome).toBe('won');
      return session;
    };
    const untested = timeOf(close([REAL_TIME])) ?? expect.fail();
    const tested = close([REAL_TIME], { type: 'moveGroup', group: 'EVS1', to: 'NODE1' });
    expect(tested.frame().world.ledger.entries.at(-1)?.kind).toBe('ownAction');
    expect(timeOf(tested)).toEqual(untested);
    expect(timeOf(close([]))).toBeNull();
    expect(timeOf(close([REAL_TIME], { type: 'holdPowerButton', device: 'NODE2' }))).toBeNull();
    expect(timeOf(wrappingUpSession(CASE, 1, [REAL_TIME]))).toBeNull();
  });
});

describe('the personal record', () => {
  const report = play(CASE).report();
  const withTime = (time: TimedResult) => addRunToProgress(emptyProgress, CASE, report, { bestTime: time });
  const best = { seconds: 900, expertSeconds: 800 };
  const easierSeed = { seconds: 400, expertSeconds: 200 };

  it('is the best time relative to the expert, and survives later runs, merging, export and import', () => {
    const file = createProgressFile(defaultSettings, withTime(best), [], [], {});
    for (const progress of [
      addRunToProgress(withTime(easierSeed), CASE, report, { bestTime: best }),
      addRunToProgress(withTime(best), CASE, report, { bestTime: easierSeed }),
      addRunToProgress(withTime(best), CASE, report),
      mergeProgress(withTime(best), withTime(easierSeed)),
      mergeProgress(withTime(easierSeed), withTime(best)),
      mergeProgress(emptyProgress, withTime(best)),
      parseProgressFile(JSON.parse(JSON.stringify(file)))?.progress,
    ])
      expect(progress?.levels[CASE]?.bestTime).toEqual(best);
  });

  it.each([7, { seconds: 5 }, { seconds: -1, expertSeconds: 9 }, { seconds: '5', expertSeconds: 9 }])(
    'is dropped if it is stored as %j',
    (bestTime) => {
      expect(parseProgress({ levels: { [CASE]: { bestTime } } }).levels[CASE]).not.toHaveProperty('bestTime');
    },
  );
});
