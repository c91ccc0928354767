import { describe, expect, it, onTestFinished } from 'vitest';
import type { Gradebook } from '#classroom';
import { type Command, getYear, listIntroducedWeaknesses, listYearIncidents, proposalSpecs } from '#domain';
import { DAY_MS, ms } from '#kernel';
import { closeAsItStands, hadReportGrace, replayRun, withArchivedPar } from '#released';
import {
  createSession,
  followHelp,
  type SaveFile,
  type Session,
  saveToRecordedRun,
  truncateRun,
} from '#session';
import { loadArchivedEngine } from '../../src/released/load-archive.ts';
import { compiledProgram } from '../support/class/compiled-program.ts';
import { type CourseFixture, RUNNING_LAB } from './fixture-types.ts';
import { readJsonFixture } from './fixtures.ts';
import { openSaveOrThrow, recordedVersions } from './saved-runs.ts';
import { UpgradedServer } from './upgraded-server.ts';

const loadEngine = async (rules: number) => (await loadArchivedEngine(rules)) ?? expect.fail();

/** Opens a fixture in the engine of the given rules, or else in the one that saved it. */
async function openInRelease(path: string, rules?: number): Promise<Session> {
  const save = readJsonFixture<SaveFile>(path);
  const opened = (await loadEngine(rules ?? save.simVersion)).openSave(save, () => null);
  return opened.ok ? opened.value : expect.fail();
}

describe('a run that began before the handover existed', () => {
  const weaken: Command = { type: 'setGroupProperties', group: 'EVS1', failoverThreshold: 0 };
  const listWeaknesses = (session: Session) => listIntroducedWeaknesses(session.frame().world);

  it('is charged for a weakness that it introduces after the migration, and continues its command numbers', async () => {
    const earlier = await openInRelease('12/48-shared-disk.middle.json');
    const session = await openSaveOrThrow(earlier.save());
    session.submit(weaken);
    expect(listWeaknesses(await openSaveOrThrow(session.save()))).toMatchObject([
      { subject: 'EVS1', seq: earlier.log().length + 1 },
    ]);
  });

  it('is not charged for one that it introduced before', async () => {
    const earlier = await openInRelease('12/48-shared-disk.middle.json');
    expect(earlier.submit(weaken).ok).toBe(true);
    const session = await openSaveOrThrow(earlier.save());
    session.submit({ type: 'setGroupProperties', group: 'EVS1', description: 'Mail' });
    expect(listWeaknesses(session)).toEqual([]);
  });

  it.each([12, 13, 14, 15])(
    'is not charged for restoring an initial setting, if last saved under rules %i',
    async (rules) => {
      const earlier = await openInRelease('12/18-back-from-the-floppy.middle.json', rules);
      const session = await openSaveOrThrow(earlier.save());
      const restore: Command = { type: 'setGroupProperties', group: 'EVS1', failback: { kind: 'immediate' } };
      expect(session.submit(restore).ok).toBe(true);
      expect(listWeaknesses(session)).toEqual([]);
    },
  );
});

describe('an outage or loss that earlier rules did not charge', () => {
  const MINUTE_MS = 60_000;
  const wait = (session: Session, minutes: number) =>
    session.advanceTo(ms(session.frame().world.now + minutes * MINUTE_MS));

  async function startInOwnRelease(path: string): Promise<Session> {
    const { level, seed, simVersion } = readJsonFixture<SaveFile>(path);
    return (await loadEngine(simVersion)).createSession({ level, seed });
  }

  function restartOwner(session: Session): void {
    expect(session.submit({ type: 'pressPowerButton', device: 'NODE1' }).ok).toBe(true);
    wait(session, 10);
    session.submit({ type: 'pressPowerButton', device: 'NODE1' });
    wait(session, 10);
  }

  it.each([
    ['11', 'before', true],
    ['11', 'after', false],
    ['12', 'before', false],
  ])(
    'from rules version %s, a restart of the owner %s the migration keeps gold: %s',
    async (release, when, isGold) => {
      const earlier = await startInOwnRelease(`${release}/42-set-up-backups.end.json`);
      if (when === 'before') restartOwner(earlier);
      const session = await openSaveOrThrow(earlier.save());
      if (when === 'after') restartOwner(session);
      const report = followHelp(session).session.report();
      expect([report.lostUserMs > 0, report.medal === 'gold']).toEqual([true, isGold]);
    },
  );

  it.each([
    ['12', 'before', false],
    ['12', 'after', true],
    ['13', 'before', true],
  ])(
    'from rules version %s, public folders lost %s the migration count: %s',
    async (release, when, counts) => {
      const losePublicFolders = (session: Session) => {
        const store = { node: 'NODE1', server: 'EVS1', storageGroup: 'First Storage Group' };
        const commands: readonly Command[] = [
          { type: 'dismountStore', ...store, store: 'Public Folder Store (EVS1)' },
          {
            type: 'moveDataFile',
            node: 'NODE1',
            server: 'EVS1',
            path: 'S:\\Exchsrvr\\MDBDATA\\pub1.edb',
            destination: 'S:\\Old\\pub1.edb',
          },
          { type: 'mountStore', ...store, store: 'Public Folder Store (EVS1)' },
        ];
        for (const command of commands) {
          expect(session.submit(command)).toMatchObject({ ok: true });
          wait(session, 2);
        }
      };
      const earlier = await startInOwnRelease(`${release}/42-set-up-backups.end.json`);
      if (when === 'before') losePublicFolders(earlier);
      const session = await openSaveOrThrow(earlier.save());
      if (when === 'after') losePublicFolders(session);
      wait(session, 48 * 60);
      expect(session.report()).toMatchObject({ outcome: 'lost', dataLoss: counts });
    },
  );
});

describe('a proposal in a year from rules version 14', () => {
  /** Plays the year with its own engine, and migrates it. */
  async function migrateAtProposal(id: 'resetPassword' | 'cleanTapeDrive', approve?: boolean) {
    const { level, seed } = readJsonFixture<SaveFile>('14/year-finished.json');
    const empty = { changes: [], events: [] };
    const quarters = [{ changes: [], events: [{ kind: 'proposal' as const }] }, empty, empty, empty];
    const year = { ...(level.setup.year ?? expect.fail()), proposals: [id], quarters };
    const old = (await loadEngine(14)).createSession({
      level: { ...level, setup: { ...level.setup, year } },
      seed,
    });
    while (getYear(old.frame().world).proposals.length === 0)
      old.advanceTo(old.nextEventAt() ?? expect.fail());
    if (approve !== undefined) old.submit({ type: 'answerProposal', proposal: id, approve });
    return openSaveOrThrow(old.save());
  }

  function hasFaultAfterWaiting(session: Session, id: keyof typeof proposalSpecs): boolean {
    session.advanceTo(ms(session.frame().world.now + 16 * DAY_MS));
    return listYearIncidents(session.frame().world).some(
      ({ faultKind }) => faultKind === proposalSpecs[id].fault,
    );
  }

  it('keeps the limits of the design out of the open risks and the pager', async () => {
    const session = await migrateAtProposal('resetPassword', false);
    const listRiskEvents = () => session.frame().world.events.filter(({ type }) => type.startsWith('risk.'));
    const before = listRiskEvents();
    session.advanceTo(ms(session.frame().world.now + DAY_MS));
    const { world } = session.frame();
    expect([getYear(world).acceptedRisks, world.ledger.riskReasons]).toEqual([['power'], []]);
    expect(listRiskEvents()).toEqual(before);
  });

  it.each([
    ['resetPassword', true, true],
    ['resetPassword', false, false],
    ['cleanTapeDrive', true, false],
    ['cleanTapeDrive', false, true],
  ] as const)('%s with the answer %s has the same effect before and after', async (id, approve, hasFault) => {
    expect(hasFaultAfterWaiting(await migrateAtProposal(id, approve), id)).toBe(hasFault);
    const open = await migrateAtProposal(id);
    expect(getYear(open.frame().world).proposals).toMatchObject([{ state: 'open', request: {} }]);
    expect(open.submit({ type: 'answerProposal', proposal: id, approve }).ok).toBe(true);
    expect(hasFaultAfterWaiting(open, id)).toBe(hasFault);
  });
});

it.each(recordedVersions.filter((version) => version !== '10'))(
  'a case from rules version %s that was left in its wrap-up is graded by its own engine',
  async (release) => {
    const { level, seed, ...save } = readJsonFixture<SaveFile>(`${release}/28-the-red-light.end.json`);
    const whole = saveToRecordedRun(save);
    const closing = whole.entries.at(-1);
    const isClosed = closing?.command.type === 'closeIncident';
    const run = isClosed ? { ...truncateRun(whole, whole.entries.length - 1), now: closing.at } : whole;
    const replayed = await replayRun(level, seed, run);
    const { session, report } = await closeAsItStands(replayed.ok ? replayed.value : expect.fail());
    expect([isClosed, session.log()]).toEqual([true, []]);
    const { diagnosis: _, ...stored } = save.report ?? expect.fail();
    expect([report, session.report()]).toEqual([stored, stored]);
  },
);

it.each(['12', '15'])(
  'an unfinished run from rules version %s is graded when its lab is closed',
  async (release) => {
    const { course } = readJsonFixture<CourseFixture>(`${release}/courses.json`);
    const server = await UpgradedServer.start({
      release,
      source: 'database',
      program: await compiledProgram(),
    });
    onTestFinished(() => server.stop());
    const lab = course.settings.course?.activities[RUNNING_LAB];
    await server.instructor.request('POST', `trainer/courses/${course.id}/activities/${lab}`, {
      state: 'closed',
    });
    const readCell = async () => {
      const { rows } = await server.instructor.request<Gradebook>(
        'GET',
        `trainer/classes/${course.id}/gradebook`,
      );
      return rows.find(({ name }) => name === 'Anna')?.cells[RUNNING_LAB];
    };
    await expect.poll(readCell, { timeout: 30_000 }).toMatchObject({
      percent: 0,
      attempts: [{ ending: 'unfinished', doubt: null, score: { medal: 'none' } }],
    });
  },
);

it('a stored level whose solution no longer works takes its par from its own engine', async () => {
  const { level, seed, report } = readJsonFixture<SaveFile>('14/14-the-wizard-does-it.end.json');
  const withPar = await withArchivedPar(level, seed, 14);
  expect(withPar.archivedParUserMs).toBe(report?.floorUserMs);
  const reopened = await openSaveOrThrow(createSession({ level: withPar, seed }).save());
  expect(followHelp(reopened).session.report()).toMatchObject({
    outcome: 'won',
    floorUserMs: report?.floorUserMs,
  });
});

it('a late report counts only for a run that was cut off under rules version 14 or later', () => {
  expect([13, 14].map(hadReportGrace)).toEqual([false, true]);
});
