import { describe, expect, it } from 'vitest';
import {
  type ColleagueAction,
  type Command,
  type DomainEventType,
  type FlappingCycle,
  listUnrepairedFaults,
  type WorldSetup,
} from '#domain';
import { listReportedRisks, nodeState } from '#domain/selectors';
import { minutes, ms, seconds } from '#kernel';
import { createSession, openSave, type Session } from '#session';
import { getBuiltInLevel } from '../../../levels/support.ts';

/** Creates a healthy two-node cluster with only the given faults and colleague actions. */
function roomWith(overrides: Partial<WorldSetup>): Session {
  const { twists: _, ...level } = getBuiltInLevel('40-comes-and-goes');
  return createSession({
    level: { ...level, setup: { ...level.setup, colleagues: [], ...overrides } },
    seed: 1,
  });
}

const eventsOfType = (session: Session, wanted: DomainEventType) =>
  session.frame().world.events.filter(({ type, at }) => type === wanted && at >= 0);

const target = { kind: 'port', port: 'NODE2/nic2' } as const;
const flaps = (flapping: FlappingCycle): Partial<WorldSetup> => ({
  faults: [{ id: 'fault:cause', faultKind: 'nic', target, when: null, delayMs: [0, 0], flapping }],
});
const cycle = { badMs: seconds(10), goodMs: seconds(50) };

const brokenAt = (session: Session, times: readonly number[]) =>
  times.map((at) => {
    session.advanceTo(ms(at));
    return session.frame().world.entities.port[target.port]?.broken;
  });

describe('an intermittent fault (K-51, W-21)', () => {
  it('starts in the failed phase and alternates exactly on schedule', () => {
    expect(brokenAt(roomWith(flaps(cycle)), [9_999, 10_000, 59_999, 60_000, 70_000])).toEqual([
      true,
      false,
      false,
      true,
      false,
    ]);
  });

  it('does not count as repaired during a healthy phase', () => {
    const session = roomWith(flaps(cycle));
    session.advanceTo(seconds(150));
    expect(eventsOfType(session, 'objective.met')).toEqual([]);
    expect(listUnrepairedFaults(session.frame().world)).toHaveLength(1);
  });

  it('clears automatically after its last cycle', () => {
    const session = roomWith(flaps({ ...cycle, times: 2 }));
    expect(brokenAt(session, [65_000, 125_000])).toEqual([true, false]);
    expect(eventsOfType(session, 'fault.passed').map(({ at }) => at)).toEqual([70_000]);
  });

  it.each([5, 30])('is repaired permanently by a technician who finishes %i s into a cycle', (second) => {
    const session = roomWith(flaps(cycle));
    session.advanceTo(seconds(second));
    session.submit({ type: 'callTechnician', fault: 'nic', target });
    expect(brokenAt(session, [minutes(20) + 1, minutes(21) + 1])).toEqual([true, false]);
    expect(eventsOfType(session, 'objective.met').map(({ at }) => at)).toEqual([
      minutes(20) + seconds(second),
    ]);
  });
});

describe('a colleague (O-59)', () => {
  const withColleague = (command: Command, when: ColleagueAction['when'] = null) =>
    roomWith({ colleagues: [{ id: 'fault:tom', command, when, delayMs: [minutes(1), minutes(1)] }] });

  it('can cause an outage that is not attributed to the trainee', () => {
    const session = withColleague({ type: 'offlineGroup', group: 'EVS1' });
    session.advanceTo(minutes(5));
    const { causes } = session.report();
    expect(causes[0]).toMatchObject({ fromMs: minutes(1), cause: { kind: 'fault', fault: 'fault:tom' } });
    expect(causes.map(({ kind }) => kind)).not.toContain('ownAction');
    expect(session.log()).toEqual([]);
  });

  it('acts once, when the trigger condition is met', () => {
    const session = withColleague(
      { type: 'pauseNode', node: 'NODE1' },
      { kind: 'groupOnline', group: 'EVS1', on: ['NODE2'] },
    );
    session.advanceTo(minutes(10));
    expect(eventsOfType(session, 'colleague.acted')).toEqual([]);
    session.submit({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
    session.advanceTo(minutes(20));
    expect(nodeState(session.frame().world, 'node:NODE1')).toBe('Paused');
    session.submit({ type: 'resumeNode', node: 'NODE1' });
    session.advanceTo(minutes(30));
    expect(eventsOfType(session, 'colleague.acted')).toHaveLength(1);
  });

  it('does nothing if the command is rejected', () => {
    const session = withColleague({ type: 'offlineGroup', group: 'No such group' });
    session.advanceTo(minutes(5));
    expect(eventsOfType(session, 'colleague.acted')).toEqual([]);
  });

  it('still acts after the run is saved and reopened', () => {
    const level = getBuiltInLevel('37-half-an-hour');
    const session = createSession({ level, seed: 1 });
    session.advanceTo(seconds(45));
    const opened = openSave(JSON.stringify(session.save()), () => level);
    if (!opened.ok) throw new Error(opened.error.code);
    // The second entry is the shift's drive fault.
    expect(opened.value.frame().world.queue.filter(({ to }) => to === 'colleagues')).toHaveLength(2);
    for (const one of [session, opened.value]) one.advanceTo(minutes(25));
    expect(opened.value.hash()).toBe(session.hash());
  });
});

describe('monitoring', () => {
  it.each<[Command, string[], string[]]>([
    [{ type: 'pauseNode', node: 'NODE2' }, ['node'], ['node']],
    [{ type: 'disconnectCable', port: 'NODE2/nic2' }, ['network'], ['network']],
    [{ type: 'disconnectCable', port: 'ARRAY1/psu2' }, ['power'], ['power']],
    [{ type: 'setResourceProperties', resource: 'Disk S:', possibleOwners: ['NODE1'] }, ['node'], []],
    [{ type: 'setNetworkProperties', network: 'Public', role: 'client' }, ['network'], []],
  ])('after %o, reports %o with full monitoring and %o with alerts only', (command, full, alarms) => {
    const session = roomWith({});
    session.submit(command);
    session.advanceTo(minutes(1));
    const { world } = session.frame();
    expect(listReportedRisks(world, 'full')).toEqual(full);
    expect(listReportedRisks(world, 'alarms')).toEqual(alarms);
    expect(listReportedRisks(world, 'none')).toEqual([]);
  });
});
