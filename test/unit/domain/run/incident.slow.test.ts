import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { isWrappingUp, listIncidentComponents, MAX_EVIDENCE, WRAP_UP_MS } from '#domain/selectors';
import { ms } from '#kernel';
import type { CompiledScriptStep } from '#levels';
import { createSession, runScript, type Session, sessionToScriptTarget, simulateUntil } from '#session';
import { listBuiltInLevelIds } from '../../../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../../../levels/support.ts';

const start = (id: string, seed: number) => createSession({ level: getBuiltInLevel(id), seed });
const step = (command: Command): CompiledScriptStep => ({
  name: '',
  waitMs: 0,
  patienceMs: 0,
  untilObjective: null,
  command,
});
const play = (session: Session, script: readonly CompiledScriptStep[]) => {
  runScript(session, script, session.level.setup.deadlineMs + WRAP_UP_MS + 1);
  return session.report();
};

/** Repairs the partition but not the private network, which has the wrong address on this seed. */
const workaround: Command = {
  type: 'callTechnician',
  fault: 'cut',
  target: { kind: 'network', network: 'Public' },
};

function reachWrapUp(id: string, seed: number, commands: readonly Command[]): Session {
  const session = start(id, seed);
  for (const command of commands) session.submit(command);
  const target = sessionToScriptTarget(session);
  expect(simulateUntil(target, session.level.setup.deadlineMs, () => isWrappingUp(target.world()))).toBe(
    true,
  );
  return session;
}

describe('gold in a case', () => {
  it('is withheld if a workaround leaves the root cause in place', () => {
    expect(play(start('33-all-lamps-green', 2024), [step(workaround)])).toMatchObject({
      outcome: 'won',
      medal: 'silver',
      unfixedCauses: ['other-subnet'],
    });
  });

  it('is withheld if the last failure of a shift is not repaired', () => {
    const session = start('36-fifteen-minutes', 555);
    const script = session.level.reference.filter(({ name }) => name !== 'last');
    expect(play(session, script)).toMatchObject({ medal: 'silver', unfixedCauses: ['second-power'] });
  });

  it('is not earned by restarting both nodes just before a failure', () => {
    const restarts = ['NODE1', 'NODE2'].map((node) => step({ type: 'restartComputer', node }));
    expect(play(start('35-one-after-the-other', 5), restarts)).toMatchObject({
      outcome: 'won',
      medal: 'bronze',
    });
  });

  it('can be earned by a repair after the shift has ended', () => {
    const session = start('36-fifteen-minutes', 555);
    const script = session.level.reference.map((one) =>
      one.name === 'last' ? { ...one, untilObjective: 'shift' } : one,
    );
    const report = play(session, script);
    expect(report).toMatchObject({ medal: 'gold', unfixedCauses: [] });
    expect(report.endedAtMs).toBeGreaterThan(session.level.setup.deadlineMs);
  });
});

describe('an incident in progress', () => {
  it('does not raise par for restarting the node of a healthy EVS', () => {
    const [careful, careless] = [start('31-half-the-house', 42), start('31-half-the-house', 42)];
    careless.submit({ type: 'restartComputer', node: 'NODE1' });
    careless.advanceTo(ms(300_000));
    const [expected, actual] = [careful, careless].map((one) => play(one, one.level.reference));
    expect(actual?.lostUserMs).toBeGreaterThan(expected?.lostUserMs ?? 0);
    expect(actual?.floorUserMs).toBe(expected?.floorUserMs);
  });

  it('still offers a resource in the report after the trainee has deleted it', () => {
    const session = start('27-not-arrived', 20);
    play(session, session.level.reference);
    const { world } = session.frame();
    expect(Object.values(world.entities.resource).map(({ name }) => name)).not.toContain('EVS1 Old Name');
    expect(listIncidentComponents(world)).toContainEqual({ kind: 'resource', name: 'EVS1 Old Name' });
  });

  it('offers the stores and storage groups as components', () => {
    const { world } = start('43-log-drive-filling-up', 1).frame();
    expect(listIncidentComponents(world)).toEqual(
      expect.arrayContaining([
        { kind: 'storageGroup', name: 'First Storage Group' },
        { kind: 'store', name: 'Management' },
        { kind: 'store', name: 'Public Folder Store (EVS1)' },
      ]),
    );
  });

  it('names the winner when two nodes try to form the cluster simultaneously', () => {
    const session = start('34-the-night-shift', 21);
    for (const node of ['NODE1', 'NODE2']) session.submit({ type: 'startClusterService', node });
    session.advanceTo(ms(10_000));
    expect(session.frame().world.events.findLast(({ type }) => type === 'quorum.defended')?.data).toEqual({
      owner: 'NODE1',
      challenger: 'NODE2',
    });
  });
});

describe('the wrap-up', () => {
  it('cannot be skipped by closing the incident early', () => {
    expect(start('33-all-lamps-green', 2024).submit({ type: 'closeIncident' })).toMatchObject({
      reason: 'incident.objectivesOpen',
    });
  });

  it('ends with a win when its time runs out', () => {
    const session = reachWrapUp('33-all-lamps-green', 2024, [workaround]);
    const { now } = session.frame().world;
    session.advanceTo(ms(now + 2 * WRAP_UP_MS));
    expect(session.report()).toMatchObject({ outcome: 'won', endedAtMs: now + WRAP_UP_MS });
    expect(session.report().diagnosis).toBeUndefined();
  });

  it.each([
    ['NODE2', 'adapterSettings', 'correct'],
    ['NODE1', 'adapterSettings', 'partial'],
    ['Private', 'clockSkew', 'partial'],
    // The partition only exposed the root cause.
    ['Public', 'networkPartition', 'partial'],
    ['LAN-SW1', 'networkPartition', 'partial'],
    ['DC1', 'networkPartition', 'incorrect'],
  ] as const)('grades %s with %s as %s', (component, cause, grade) => {
    const session = reachWrapUp('33-all-lamps-green', 2024, [workaround]);
    session.submit({ type: 'closeIncident', component, cause });
    expect(session.report()).toMatchObject({ medal: 'silver', diagnosis: { component, cause, grade } });
  });
});

describe('evidence and real-time mode', () => {
  const evidence = (id: number) => ({ source: 'event', node: 'NODE2', at: -5, id: String(id) }) as const;

  it('limits the evidence, and frees a place when an entry is removed', () => {
    const session = start('28-the-red-light', 1);
    for (let id = 0; id < MAX_EVIDENCE; id += 1) session.submit({ type: 'pinEvidence', ...evidence(id) });
    const extra = { type: 'pinEvidence', ...evidence(99) } as const;
    expect(session.query(extra)).toMatchObject({ reason: 'incident.tooMuchEvidence' });
    session.submit({ type: 'unpinEvidence', ...evidence(0) });
    expect(session.query(extra).ok).toBe(true);
  });

  it('records real-time mode and ignores undo', () => {
    const session = start('28-the-red-light', 1);
    session.submit({ type: 'startRealTime' });
    session.submit({ type: 'restartComputer', node: 'NODE1' });
    session.takeBack(1);
    expect(session.log()).toHaveLength(2);
    expect(session.report().realTime).toBe(true);
  });

  it('accepts real-time mode after a setup step at time 0', () => {
    expect(start('45-corrupt-database', 2).query({ type: 'startRealTime' }).ok).toBe(true);
  });

  it('rejects real-time mode after the trainee has acted', () => {
    const session = start('28-the-red-light', 1);
    session.submit({ type: 'restartComputer', node: 'NODE1' });
    expect(session.query({ type: 'startRealTime' })).toMatchObject({ reason: 'incident.alreadyStarted' });
  });
});

const levels = listBuiltInLevelIds().map(getBuiltInLevel);
const cases = levels.filter(({ setup }) => setup.causes !== undefined);

it('treats every built-in troubleshooting and on-call level as a case', () => {
  const hidingCauses = levels.filter(({ showsInternals, isTest }) => !showsInternals && !isTest);
  expect(cases.map(({ id }) => id)).toEqual(hidingCauses.map(({ id }) => id));
});
