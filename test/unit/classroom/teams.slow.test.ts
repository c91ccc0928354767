import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  divideIntoTeams,
  getCommandRole,
  isCommandInRoles,
  listPerformedRoles,
  type TeamAction,
  type TeamEvent,
  type TeamRole,
  TeamRun,
  type TeamUpdate,
  teamRoles,
  teamSizes,
} from '#classroom';
import { type Command, commandSpecs } from '#domain';
import { WRAP_UP_MS } from '#domain/selectors';
import { createPacer, createSession, getLevelActivity } from '#session';
import { reserveTimeForReport } from '../../../src/app/classroom/trainee/team/report-time.ts';
import { whenApplied } from '../../../src/app/game/when-applied.ts';
import { wrapSession } from '../../../src/app/game/wrap-session.ts';
import { replaceCable } from '../../../src/app/play/rack-room/part-commands.ts';
import { listBuiltInLevelIds } from '../../../src/courseware/load-level.ts';
import {
  ABSENT_AFTER_MS,
  describeClock,
  listRolesOf,
  listSeenSeats,
} from '../../../src/server/team/presence.ts';
import type { Member } from '../../../src/server/team/team-store.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { play, solutionOf } from '../../support/class/solution.ts';
import { currentLabIds } from '../../support/current-labs.ts';
import { sample } from '../../support/sample.ts';

it.each(teamSizes)(
  'divides a class into teams of %i that leave nobody alone, and rotates every role',
  (size) => {
    for (let length = 2; length <= 40; length++) {
      const trainees = Array.from({ length }, (_, index) => index);
      const [first, second] = [divideIntoTeams(trainees, size, 0), divideIntoTeams(trainees, size, 1)];
      expect(first.flat()).toEqual(trainees);
      expect(first.filter((team) => team.length < 2 || team.length > 3)).toEqual([]);
      expect(first.filter((team) => team.length !== size).length).toBeLessThan(size);
      expect(second.map((team) => team.toSorted((a, b) => a - b))).toEqual(first);
      expect(second.flat().filter((trainee, index) => trainee === index)).toEqual([]);
    }
  },
);

it('gives every role to exactly one of the members who are present', () => {
  for (let bits = 1; bits < 8; bits++) {
    const present = teamRoles.filter((_, index) => bits & (1 << index));
    expect(present.flatMap((member) => listPerformedRoles(member, present)).sort()).toEqual(
      [...teamRoles].sort(),
    );
    for (const member of present) expect(listPerformedRoles(member, present)).toContain(member);
  }
});

it.each([
  ['operator', ['consoles', 'prompt']],
  [
    'technician',
    ['app/play/rack-room', 'app/play/room/parts', 'app/play/room/repair', 'app/play/room/wiring'],
  ],
  ['lead', ['app/play/room/incident']],
] as const)('allows the %s every command that their screens submit', (role, folders) => {
  const code = folders
    .flatMap((folder) => readdirSync(join('src', folder), { recursive: true, withFileTypes: true }))
    .filter((file) => file.isFile())
    .map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8'))
    .join();
  const types = (Object.keys(commandSpecs) as Command['type'][]).filter((type) =>
    code.includes(`type: '${type}'`),
  );
  expect(types).not.toEqual([]);
  expect(types.filter((type) => !isCommandInRoles(type, [role]))).toEqual([]);
});

describe('presence', () => {
  const seenAt = (...times: readonly number[]) =>
    teamRoles.map((role, index) => ({ seat: role, role, seen: times[index] }) as Member);

  it('passes a role on only after its member has been silent for longer than a reload', () => {
    expect(listRolesOf('technician', seenAt(0, ABSENT_AFTER_MS, 0))).toEqual(['technician']);
    expect(listRolesOf('technician', seenAt(0, ABSENT_AFTER_MS + 1, 1))).toEqual(['operator', 'technician']);
  });

  it('reports a pause only while the host says so and is connected', () => {
    const clockAt = (now: number, isPaused: boolean, seen: number) =>
      describeClock({ isPaused, heard: 0 }, { seen }, now);
    expect([clockAt(1000, false, 0), clockAt(3000, false, 3000)]).toEqual(['running', 'unknown']);
    expect([clockAt(9000, true, 5000), clockAt(9000, true, 0)]).toEqual(['paused', 'unknown']);
  });

  it('waits after a server outage for the members who were present before it', () => {
    const members = seenAt(60_000, 0, 61_000);
    expect(listSeenSeats('lead', members, 64_000)).toEqual(['lead']);
    expect(new Set(listSeenSeats('lead', members, 600_000))).toEqual(new Set(['operator', 'lead']));
  });
});

/** Connects a team's three runs without a server. `exchange` delivers everything that has been sent. */
function createTeam(levelId: string) {
  const events: TeamEvent[] = [];
  const members = teamRoles.map((role) => ({ name: role, role, performs: [role] }));
  const cursor = { version: 0, attempt: 1, seq: 0, events: 0, orders: 0 };
  const update: TeamUpdate = {
    visit: '',
    cursor,
    members,
    events,
    orders: [],
    entries: [],
    now: 0,
    clock: 'running',
  };
  const join = (member: TeamRole) => {
    const session = createSession({ level: getBuiltInLevel(levelId), seed: 1 });
    const visit = {
      id: '',
      teamId: '',
      teamName: '',
      member,
      deskToken: member === 'operator' ? '' : null,
      update,
    };
    const send = async (action: TeamAction) =>
      events.push({ n: events.length + 1, id: '', member, attempt: 1, action }) > 0;
    return { session, run: new TeamRun(session, 1, visit, send) };
  };
  const team = { operator: join('operator'), technician: join('technician'), lead: join('lead') };
  const { session } = team.operator;
  const exchange = async () => {
    // An action is sent when the task that submitted it ends.
    await Promise.resolve();
    for (const role of teamRoles)
      team[role].run.receive({ ...update, entries: session.log(), now: session.frame().world.now });
  };
  return { ...team, session, events, exchange };
}

it('rejects a new action while a member is offline, and accepts it after the next update', async () => {
  const { technician, session, events, exchange } = createTeam('63-dead-storage-path');
  const command = { type: 'removePart', part: 'NODE2/hba1/cable' } as const;
  technician.run.markOffline();
  expect(technician.run.submit(command)).toMatchObject({ ok: false, reason: 'command.offline' });
  await exchange();
  expect(events).toEqual([]);
  expect(technician.run.submit(command).ok).toBe(true);
  await exchange();
  expect(session.log()).toMatchObject([{ command }]);
});

describe('an action with several commands', () => {
  const part = 'NODE2/hba1/cable';
  const [remove, install] = [
    { type: 'removePart', part },
    { type: 'installPart', part },
  ] as const;

  it('is sent as one event, so that any host executes all of it', async () => {
    const { technician, session, events, exchange } = createTeam('63-dead-storage-path');
    const submit = (command: Command) => technician.run.submit(command);
    replaceCable(wrapSession(technician.session, { submit }), part);
    await exchange();
    expect(events).toMatchObject([{ action: { command: remove, following: [install] } }]);
    expect(session.deeds().map(({ command }) => command)).toEqual([remove, install]);
    expect([technician.session.hash(), technician.run.countPending()]).toEqual([session.hash(), 0]);
  });

  it('is not sent if a later command is known to fail, except to report that command', async () => {
    const { technician, session, events, exchange } = createTeam('63-dead-storage-path');
    technician.run.submit(remove);
    expect(technician.run.submit({ ...install, removed: 'missing' }).ok).toBe(false);
    await exchange();
    expect(events.map(({ action }) => action)).toEqual([
      { kind: 'blocked', command: { ...install, removed: 'missing' } },
    ]);
    expect([session.log(), technician.run.countPending()]).toEqual([[], 0]);
  });

  it('is rejected as a whole, and only once, if a later command fails on the host', async () => {
    const { technician, session, events, exchange } = createTeam('63-dead-storage-path');
    const unplug = { type: 'disconnectCable', port: 'NODE2/psu1' } as const;
    const results = [remove, unplug].map(
      (command) => new Promise((done) => whenApplied(technician.run.submit(command), done)),
    );
    session.submit(unplug);
    await exchange();
    await exchange();
    expect(session.log()).toHaveLength(1);
    expect(events.map(({ action }) => action.kind)).toEqual(['command', 'rejected']);
    expect(await Promise.all(results)).toEqual([session.query(unplug), session.query(unplug)]);
  });
});

it('rejects an action on which the engine throws, and executes the next one', async () => {
  const { technician, session, exchange } = createTeam('63-dead-storage-path');
  const broken = vi.spyOn(commandSpecs.holdPowerButton, 'execute').mockImplementation(() => expect.fail());
  onTestFinished(() => broken.mockRestore());
  const result = new Promise((done) =>
    whenApplied(technician.run.submit({ type: 'holdPowerButton', device: 'NODE1' }), done),
  );
  await exchange();
  technician.run.submit({ type: 'disconnectCable', port: 'NODE2/psu1' });
  await exchange();
  expect(await result).toMatchObject({ reason: 'command.engineError' });
  expect(session.log()).toMatchObject([{ command: { type: 'disconnectCable' } }]);
});

it('executes a repeated press once, and holds the team responsible for an unsafe act', async () => {
  const { technician, lead, session, exchange } = createTeam('63-dead-storage-path');
  const command = { type: 'holdPowerButton', device: 'NODE1' } as const;
  expect(lead.run.submit(command).ok).toBe(false);
  expect(technician.run.submit(command)).toBe(technician.run.submit(command));
  await exchange();
  await exchange();
  expect(session.log()).toMatchObject([{ actor: 'trainee:technician/1', command }]);
  expect(technician.run.countPending()).toBe(0);
  play(session, { entries: [], endMs: session.level.setup.deadlineMs });
  expect(session.report().assessment?.unsafeActs).toHaveLength(1);
});

it('leaves the incident lead ten minutes for the report, however often the operator skips ahead', () => {
  const level = getBuiltInLevel('63-dead-storage-path');
  const { entries, endMs } = solutionOf(level, 1);
  const repairs = entries.filter(({ command }) => command.type !== 'closeIncident');
  const session = play(createSession({ level, seed: 1 }), { entries: repairs, endMs });
  let tick = () => {};
  const schedule = (callback: () => void) => {
    tick = callback;
    return () => {};
  };
  const pacer = createPacer(session, { now: () => 0, schedule });
  reserveTimeForReport({ session, pacer }, () => {});
  for (let presses = 0; presses < 100; presses++) {
    pacer.setPace('nextEvent');
    tick();
  }
  const { now, goal } = session.frame().world;
  expect([goal.outcome, pacer.pace()]).toEqual(['running', 1]);
  expect((goal.wrapUpFrom ?? 0) + WRAP_UP_MS - now).toBeGreaterThanOrEqual(10 * 60_000);
});

const caseIds = listBuiltInLevelIds().filter((id) => getLevelActivity(getBuiltInLevel(id)).hasDiagnosis);

it.each([...new Set([...sample(caseIds, 6), ...currentLabIds])])(
  'a team gets the same report in %s as a trainee who plays alone',
  async (id) => {
    const level = getBuiltInLevel(id);
    const solution = solutionOf(level, 1);
    const { session, exchange, ...team } = createTeam(id);
    for (const { at, command } of solution.entries) {
      session.advanceTo(at);
      await exchange();
      team[getCommandRole(command.type)].run.submit(command);
      await exchange();
    }
    play(session, { ...solution, entries: [] });
    await exchange();
    const solo = play(createSession({ level, seed: 1 }), solution).report();
    const report = JSON.stringify(team.lead.session.report()).replace(/trainee:[\w/]+/g, 'trainee:1');
    expect(JSON.parse(report)).toEqual(solo);
    expect(solo.medal).toBe('gold');
    expect(team.lead.session.hash()).toBe(session.hash());
  },
);
