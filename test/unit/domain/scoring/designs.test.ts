import { describe, expect, test } from 'vitest';
import type { Command, World } from '#domain';
import { listCurrentRiskReasons } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import { createSession, type Session } from '#session';
import { loadLevel } from '../../../../src/courseware/load-level.ts';
import { evaluatePredicate } from '../../../../src/domain/run/predicates.ts';

function play(levelId: string): Session {
  const level = loadLevel(levelId);
  if (!level.ok) throw new Error(`${levelId} cannot be loaded`);
  return createSession({ level: level.value, seed: 1 });
}

const worldOf = (session: Session): World => session.frame().world;

function wait(session: Session, span: number): void {
  session.advanceTo(ms(worldOf(session).now + span));
}

function submitAndWait(session: Session, ...commands: readonly Command[]): void {
  for (const command of commands) {
    expect(session.submit(command, 'script')).toMatchObject({ ok: true });
    wait(session, minutes(1));
  }
}

const risks = (session: Session): readonly string[] => listCurrentRiskReasons(worldOf(session));

describe('risks in a majority node set (T-3, Q-31)', () => {
  const toMajority: readonly Command[] = [
    {
      type: 'createResource',
      resource: 'MNS',
      description: '',
      resourceType: 'Majority Node Set',
      group: 'Cluster Group',
      separateMonitor: false,
      possibleOwners: [],
      dependsOn: [],
      parameters: {},
    },
    { type: 'onlineResource', resource: 'MNS' },
    { type: 'setQuorum', resource: 'MNS' },
  ];

  test('the quorum is not at risk while there is one more vote than a majority requires', () => {
    const session = play('13-majority-over-two-sites');
    submitAndWait(session, ...toMajority);
    expect(risks(session)).toEqual(['network']);
    submitAndWait(session, { type: 'stopClusterService', node: 'NODE1' });
    // A node's share remains available as long as Windows is running.
    expect(risks(session)).not.toContain('quorum');
    submitAndWait(session, { type: 'holdPowerButton', device: 'NODE1' });
    expect(risks(session)).toContain('quorum');
  });
});

describe('risks in failover pairs (T-4)', () => {
  const owners = (resource: string, ...possibleOwners: readonly string[]): Command => ({
    type: 'setResourceProperties',
    resource,
    possibleOwners: [...possibleOwners],
  });

  test('a node needs paths to a disk only if it is a possible owner', () => {
    const session = play('16-pairs');
    expect(risks(session)).toEqual(['path']);
    submitAndWait(session, owners('Disk S:', 'NODE1', 'NODE2'));
    expect(risks(session)).toEqual(['path']);
    submitAndWait(session, owners('Disk U:', 'NODE3', 'NODE4'));
    expect(risks(session)).toEqual([]);
    submitAndWait(session, { type: 'disconnectCable', port: 'NODE4/hba2' });
    expect(risks(session)).toEqual(['path']);
  });
});

describe('risks in an active/active cluster (T-9)', () => {
  test('a node provides no redundancy if it would have to host more than four storage groups (L-5)', () => {
    const session = play('17-two-at-work');
    expect(risks(session)).toEqual(['node']);
    const fewer = structuredClone(worldOf(session)) as World;
    const evs = fewer.entities.evs['evs:EVS2'];
    if (evs === undefined) throw new Error('Expected the level to contain EVS2.');
    const four = {
      ...fewer.entities.evs,
      'evs:EVS2': { ...evs, storageGroups: evs.storageGroups.slice(0, 1) },
    };
    expect(listCurrentRiskReasons({ ...fewer, entities: { ...fewer.entities, evs: four } })).toEqual([]);
  });

  test('a failure does not count as survived while a storage group cannot be mounted (L-6)', () => {
    const session = play('17-two-at-work');
    submitAndWait(session, { type: 'injectFault', fault: 'power', target: { kind: 'node', node: 'NODE1' } });
    const survived = (): boolean =>
      evaluatePredicate(worldOf(session), { kind: 'faultSurvived', fault: 'first-node' });
    wait(session, minutes(10));
    expect(evaluatePredicate(worldOf(session), { kind: 'evsOnline', count: 2 })).toBe(true);
    wait(session, minutes(170));
    expect(survived()).toBe(false);
  });
});

describe('the groupOnline condition', () => {
  const isOn = (session: Session, group: string, on?: readonly string[]): boolean =>
    evaluatePredicate(worldOf(session), { kind: 'groupOnline', group, on });

  test('requires the group to be fully online on one of the listed nodes', () => {
    const session = play('15-in-a-ring');
    expect(isOn(session, 'STOCK')).toBe(true);
    expect(isOn(session, 'STOCK', ['NODE1', 'NODE2'])).toBe(true);
    expect(isOn(session, 'STOCK', ['NODE3'])).toBe(false);
    expect(isOn(session, 'STOCKS')).toBe(false);
    submitAndWait(session, { type: 'offlineResource', resource: 'STOCK Service' });
    expect(isOn(session, 'STOCK')).toBe(false);
    submitAndWait(
      session,
      { type: 'onlineGroup', group: 'STOCK' },
      { type: 'moveGroup', group: 'STOCK', to: 'NODE3' },
    );
    expect(isOn(session, 'STOCK', ['NODE3'])).toBe(true);
  });
});

describe('the groupsOnline condition', () => {
  const groups = ['EVS1', 'EVS2', 'STOCK', 'ORDERS', 'TILLS', 'PAYROLL'];
  const holdsFor = (session: Session, atMost?: number, of: readonly string[] = groups): boolean =>
    evaluatePredicate(worldOf(session), { kind: 'groupsOnline', groups: of, atMost });

  test('limits how many of the listed groups one node may host', () => {
    const session = play('21-nobody-takes-everything');
    expect(holdsFor(session, 2)).toBe(false);
    expect(holdsFor(session, 3)).toBe(true);
    expect(holdsFor(session)).toBe(true);
    // NODE1 hosts both EVS1 and STOCK. Unlisted groups are not counted.
    expect(holdsFor(session, 1, ['EVS1', 'STOCK'])).toBe(false);
    expect(holdsFor(session, 1, ['EVS1', 'PAYROLL'])).toBe(true);
    submitAndWait(session, { type: 'moveGroup', group: 'STOCK', to: 'NODE4' });
    expect(holdsFor(session, 2)).toBe(true);
    expect(holdsFor(session, 1, ['STOCK', 'PAYROLL'])).toBe(false);
  });

  test('requires every listed group to exist and be online', () => {
    const session = play('21-nobody-takes-everything');
    expect(holdsFor(session, 8, [...groups, 'NOTHING'])).toBe(false);
    submitAndWait(session, { type: 'offlineResource', resource: 'TILLS Service' });
    expect(holdsFor(session)).toBe(false);
    submitAndWait(session, { type: 'onlineResource', resource: 'TILLS Service' });
    expect(holdsFor(session)).toBe(true);
  });
});

describe("a fault that targets a group's owner", () => {
  const power = (group: string): Command => ({
    type: 'injectFault',
    fault: 'power',
    target: { kind: 'ownerOfGroup', group },
  });

  test('affects the node that owns the group at that time', () => {
    const session = play('15-in-a-ring');
    submitAndWait(session, { type: 'moveGroup', group: 'STOCK', to: 'NODE4' }, power('STOCK'));
    expect(evaluatePredicate(worldOf(session), { kind: 'clusterFormed', nodes: 4 })).toBe(false);
    expect(
      worldOf(session).events.some(({ type, data }) => type === 'fault.struck' && data.hit === 'NODE4'),
    ).toBe(true);
    expect(session.submit(power('STOCKS'), 'script')).toMatchObject({ ok: false, reason: 'fault.noTarget' });
  });
});
