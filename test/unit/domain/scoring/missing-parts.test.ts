import { describe, expect, it } from 'vitest';
import { describeMissingPart } from '#content';
import { createI18n, readMessages } from '#courseware/translate';
import type { Command, CommandOf, CommandType } from '#domain';
import { listVisibleMissingParts } from '#domain/selectors';
import type { Translate } from '#i18n';
import { minutes, ms } from '#kernel';
import { createObjectiveTracker, createSession, runScript, type Session } from '#session';
import { getBuiltInLevel } from '../../../levels/support.ts';

const translate = createI18n(readMessages(['room', 'values'])).getFixedT('en') as Translate;

const start = (id: string): Session => createSession({ level: getBuiltInLevel(id), seed: 1 });

/** Plays the reference solution with other values in every command of one type, and stops at `untilMs`. */
function playWith<T extends CommandType>(
  id: string,
  type: T,
  change: (command: CommandOf<T>) => Partial<CommandOf<T>>,
  untilMs = minutes(60),
): Session {
  const session = start(id);
  const script = session.level.reference.map(({ command, ...step }) => ({
    ...step,
    command: (command.type === type
      ? { ...command, ...change(command as CommandOf<T>) }
      : command) as Command,
  }));
  // At its time limit, a script submits the remaining steps without waiting.
  runScript(session, script, untilMs + 1);
  return session.fork(ms(untilMs));
}

const viewOf = (session: Session, id: string) =>
  createObjectiveTracker(session)
    .objectives()
    .find((one) => one.id === id);

const listMissing = (session: Session, id: string) =>
  viewOf(session, id)?.missing.map((part) => describeMissingPart(part, translate));

describe('the written plan', () => {
  it('rejects a gateway and a DNS server on the private network, without blocking the next objective', () => {
    const session = playWith('52-prepare-the-nodes', 'configureConnection', ({ adapter }) =>
      adapter === 'nic2' ? { gateway: '192.168.10.254', dns: ['10.1.0.10'] } : {},
    );
    expect(listMissing(session, 'first-node')).toEqual([
      'The connection 192.168.10.1 on NODE1 must not have a default gateway.',
      'The connection 192.168.10.1 on NODE1 must not have a DNS server.',
    ]);
    expect(viewOf(session, 'account')?.state).toBe('open');
    expect(viewOf(session, 'second-node')?.state).toBe('later');
  });

  it('rejects another subnet mask', () => {
    const session = playWith('52-prepare-the-nodes', 'configureConnection', ({ node }) =>
      node === 'NODE2' ? { mask: '255.255.255.0' } : {},
    );
    expect(listMissing(session, 'second-node')).toEqual([
      'The connection 10.1.0.22 on NODE2 needs the subnet mask 255.255.0.0.',
    ]);
  });

  it('rejects a quorum on the Exchange disk', () => {
    const session = playWith('53-create-the-cluster', 'createCluster', () => ({ quorumDisk: 'S' }));
    expect(listMissing(session, 'first-node')).toEqual(['The quorum must be on drive Q.']);
  });

  it('rejects logs on the drive that is meant for the database', () => {
    const session = playWith('12-room-for-everyone', 'createStorageGroup', () => ({
      systemPath: 'T:\\System',
    }));
    expect(viewOf(session, 'room')?.missing.map(({ code }) => code)).toEqual(['planStore']);
  });

  it('must still hold after a milestone has been met', () => {
    const session = start('52-prepare-the-nodes');
    const steps = session.level.reference.slice(0, 2);
    runScript(session, steps, minutes(1));
    const configure = steps[1]?.command as CommandOf<'configureConnection'>;
    session.submit({ ...configure, dns: ['10.1.0.10'] });
    expect(viewOf(session, 'first-node')).toMatchObject({ isUndone: true, missing: [{ code: 'planNoDns' }] });
    session.submit(configure);
    expect(viewOf(session, 'first-node')).toMatchObject({ isUndone: false, missing: [] });
  });
});

describe('a nightly backup', () => {
  const schedule = (values: Partial<CommandOf<'scheduleBackup'>>) =>
    listMissing(
      playWith('42-set-up-backups', 'scheduleBackup', () => values, minutes(10)),
      'schedule',
    );

  it('must run on every night', () => {
    expect(schedule({ days: [0] })).toEqual(['The scheduled backup does not run on every day of the week.']);
    expect(schedule({ time: '12:00' })?.join()).toContain('runs during the day');
    expect(schedule({ time: '01:00' })?.join()).toContain('overlaps online maintenance');
  });

  it('can start at another time of night', () => {
    expect(schedule({ time: '05:30' })).toEqual([]);
  });
});

describe('an unmet objective', () => {
  it('names the password option that is missing', () => {
    const session = playWith('52-prepare-the-nodes', 'createUser', () => ({ passwordNeverExpires: false }));
    expect(listMissing(session, 'account')).toEqual(['Select “Password never expires” for svc-cluster.']);
  });

  it('says that two cords in one power strip are not enough', () => {
    const session = playWith('51-cable-the-cluster', 'connectCable', ({ from }) =>
      from === 'NODE1/psu2' ? { to: 'PDU-A/out8' as const } : {},
    );
    expect(listMissing(session, 'first-node')).toEqual([
      'NODE1 needs two power cords that lead to different power feeds.',
    ]);
    expect(viewOf(session, 'first-node')?.steps.find(({ id }) => id === 'power')?.isDone).toBe(false);
  });

  it('names a new store that only needs to be mounted', () => {
    const session = start('12-room-for-everyone');
    for (const { command } of session.level.reference.slice(0, 2)) session.submit(command);
    expect(listMissing(session, 'room')).toEqual(['The store Sales on EVS2 is not mounted.']);
  });

  it('says that preferred owners no longer lead to the passive node after a failover', () => {
    const session = playWith(
      '07-three-and-one',
      'setGroupProperties',
      ({ group }) => ({ antiAffinityClasses: [], preferredOwners: [`NODE${group.at(-1)}`, 'NODE4'] }),
      minutes(120),
    );
    expect(listMissing(session, 'new-passive')).toContain(
      'EVS2 is not certain to fail over to the node that is passive now.',
    );
  });

  it('requires a preferred owner for failback', () => {
    const session = playWith(
      '36-fifteen-minutes',
      'setGroupProperties',
      () => ({ preferredOwners: [] }),
      ms(1_000),
    );
    expect(listMissing(session, 'work')).toEqual(['EVS1 has no preferred owner to fail back to.']);
  });

  it('does not accept a move in place of a shutdown test', () => {
    const session = start('53-create-the-cluster');
    runScript(session, session.level.reference.slice(0, -2), minutes(60));
    session.submit({ type: 'moveGroup', group: 'Cluster Group', to: 'NODE2' });
    session.advanceTo(ms(minutes(65)));
    expect(listMissing(session, 'test')).toEqual(['NODE1 is still up.']);
  });

  it("says nothing about the system's state during a case", () => {
    const { world } = start('06-somebody-elses-cluster').frame();
    const list = (goal: typeof world.goal) =>
      goal.objectives.flatMap((one) => listVisibleMissingParts({ ...world, goal }, one));
    expect(list(world.goal)).toEqual([]);
    expect(list({ ...world.goal, outcome: 'lost' })).not.toEqual([]);
  });

  it('remembers a request for its missing parts with the hints', () => {
    const session = start('03-one-road-too-few');
    const tracker = createObjectiveTracker(session);
    tracker.revealMissingParts('redundancy');
    expect(createObjectiveTracker(session, tracker.shown()).current()).toMatchObject({
      isMissingRevealed: true,
      hintsShown: 0,
    });
  });
});

it.each([
  ['05-a-log-that-lies', /quorum ?log|quorumprotokoll|corrupt|beschädigt|was writing/i],
  ['33-all-lamps-green', /private/i],
  ['41-a-helping-hand', /domain controller|domänencontroller|active directory/i],
])('keeps the cause of case %s out of its briefing and its free hints', (id, cause) => {
  for (const { briefing, objectives } of Object.values(getBuiltInLevel(id).texts)) {
    const free = Object.values(objectives).flatMap(({ hints }) => hints.slice(0, 2));
    expect([...briefing, ...free].join(' ')).not.toMatch(cause);
  }
});
