import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { gradeRun } from '#exam';
import { type CommandLogEntry, drawRandomBetween, hashOf, ms } from '#kernel';
import { type ScormVersion, unpackValue } from '#lms';
import { createSession, openSave, runScript, type Session } from '#session';
import { lmsStatusStore } from '../../../src/app/lms/lms-status.ts';
import { openLmsSyncedStore } from '../../../src/app/lms/open-lms-synced-store.ts';
import type { KeyValueStore } from '../../../src/app/platform/store/key-value-store.ts';
import { lmsLaunch } from '../../../src/app/study/exam/lms-launch.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { MockScormPlatform } from '../../support/lms/mock-scorm-platform.ts';
import { savePackageRun } from '../../support/lms/package-run.ts';

/** The number of simulated learners per SCORM version. */
const LEARNERS = Number(process.env['LMS_LEARNERS'] ?? 3);
const LEVELS = ['05-a-log-that-lies', '11-the-last-one-out', '15-in-a-ring'] as const;

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(() => {
  lmsLaunch.set(null);
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** A learner who plays a solution in a SCORM package on a computer without persistent storage. */
class Learner {
  readonly platform: MockScormPlatform;
  readonly levelId: string;
  session: Session;
  /** The hash of the run at the last successful commit to the LMS. */
  committedHash = '';
  longest = 0;
  private readonly seed: number;
  private state: number | undefined;
  private store: KeyValueStore | null = null;
  private listeners = new Map<string, () => void>();

  constructor(version: ScormVersion, seed: number) {
    this.platform = new MockScormPlatform(version);
    this.seed = seed;
    this.levelId = LEVELS[seed % LEVELS.length] ?? '';
    this.session = createSession({ level: getBuiltInLevel(this.levelId), seed });
    this.platform.onCommit = () => {
      this.committedHash = this.session.hash();
      this.longest = Math.max(this.longest, String(this.platform.stored?.cmi['suspend_data']).length);
    };
  }

  /** Returns true with a probability of 1 in `times`. */
  chance(times: number): boolean {
    const { state, value } = drawRandomBetween(this.state, this.seed, 'learner', 1, times);
    this.state = state;
    return value === 1;
  }

  /** Opens the package without closing the previous page, as if its tab had crashed. */
  async launch(): Promise<void> {
    const addEventListener = (name: string, listener: () => void) => this.listeners.set(name, listener);
    const parent = this.platform.page();
    vi.stubGlobal('window', { parent, addEventListener, setTimeout });
    vi.stubGlobal('document', { addEventListener });
    this.store = await openLmsSyncedStore({
      version: this.platform.version,
      levels: [this.levelId],
      exam: null,
    });
  }

  /** Saves the run, as the game does after each command. */
  async autosave(): Promise<void> {
    if (this.store !== null) await savePackageRun(this.store, this.session);
  }

  async resume(): Promise<void> {
    await this.launch();
    const stored = (await this.store?.read(`run:${this.levelId}`)) as { readonly save: unknown } | undefined;
    if (stored === undefined) {
      this.session = createSession({ level: getBuiltInLevel(this.levelId), seed: this.seed });
      return;
    }
    const opened = openSave(stored.save, () => getBuiltInLevel(this.levelId));
    if (!opened.ok) throw new Error(JSON.stringify(opened.error));
    this.session = opened.value;
  }

  reconnect(): void {
    this.platform.isDown = false;
    this.listeners.get('online')?.();
  }

  async end(): Promise<void> {
    const { level } = this.session;
    runScript(this.session, [], level.setup.deadlineMs + 1);
    await this.autosave();
  }
}

/** Returns the timestamped commands of a level's reference solution. */
function solutionOf(
  levelId: string,
  seed: number,
): readonly CommandLogEntry<Parameters<Session['submit']>[0]>[] {
  const level = getBuiltInLevel(levelId);
  const session = createSession({ level, seed });
  runScript(session, level.reference, level.setup.deadlineMs + 1);
  return session.log();
}

async function simulateLearner(version: ScormVersion, seed: number): Promise<Learner> {
  const learner = new Learner(version, seed);
  const steps = solutionOf(learner.levelId, seed);
  await learner.launch();
  for (let next = 0; next < steps.length; next = learner.session.log().length) {
    const step = steps[next];
    if (step === undefined) break;
    learner.session.advanceTo(ms(Math.max(step.at, learner.session.frame().world.now)));
    learner.session.submit(step.command);
    if (learner.chance(4)) learner.platform.isDown = true;
    await learner.autosave();
    if (learner.chance(3)) learner.reconnect();
    if (learner.committedHash !== '' && learner.chance(4)) {
      learner.platform.isDown = false;
      await learner.resume();
      expect(learner.session.hash()).toBe(learner.committedHash);
    }
  }
  await learner.end();
  learner.reconnect();
  return learner;
}

it.each(['1.2', '2004'] as const)(
  'learners resume their runs and receive grades despite crashed tabs and lost connections (SCORM %s)',
  async (version) => {
    for (let seed = 1; seed <= LEARNERS; seed++) {
      const { platform, session, longest } = await simulateLearner(version, seed);
      const grade = String(gradeRun(session.report()));
      expect([seed, platform.errors, platform.grade]).toEqual([seed, [], { status: 'passed', raw: grade }]);
      expect(longest).toBeGreaterThan(50);
    }
  },
  LEARNERS * 60_000,
);

it('omits a run that exceeds the LMS limit, warns the trainee and still reports the grade', async () => {
  const learner = new Learner('1.2', 1);
  await learner.launch();
  await learner.autosave();
  expect(lmsStatusStore.get()).toMatchObject({ line: 'arrived', isLong: false });
  for (let count = 0; count < 600; count++)
    learner.session.submit({ type: 'pressPowerButton', device: hashOf(count) });
  await learner.autosave();
  expect(lmsStatusStore.get()).toMatchObject({ line: 'arrived', isLong: true });
  expect(String(learner.platform.stored?.cmi['suspend_data']).split('.').map(unpackValue)).toEqual([
    undefined,
    ['grades', expect.anything()],
  ]);
  expect(learner.platform.grade).toMatchObject({ status: 'incomplete' });
});
