import { describe, expect, it } from 'vitest';
import { buildScoreReport, validateCommand, type World } from '#domain';
import { findEvsByName, findGroupByName, listCurrentRiskReasons, lostUserMs } from '#domain/selectors';
import { hours, minutes } from '#kernel';
import { createInitialStorageGroups } from '../../../../src/domain/exchange/new-stores.ts';
import { evaluatePredicate } from '../../../../src/domain/run/predicates.ts';
import { createClusterRun } from '../../../support/build-cluster.ts';
import type { EngineHarness } from '../../../support/engine-harness.ts';

const remove = { type: 'removeVirtualServer', resource: 'SA (EVS1)' } as const;

/** Takes the System Attendant offline and waits five minutes so that downtime accumulates. */
function stopped(): EngineHarness {
  const run = createClusterRun();
  run.do({ type: 'offlineResource', resource: 'SA (EVS1)' });
  run.wait(minutes(5));
  return run;
}

describe('Remove Exchange Virtual Server (E-67 to E-70)', () => {
  it('reports how many mailboxes remain (E-68)', () => {
    const run = stopped();
    const { users = 0 } = findEvsByName(run.world, 'EVS1') ?? {};
    expect(users).toBeGreaterThan(0);
    expect(validateCommand(run.world, remove)).toEqual({
      ok: false,
      reason: 'exchange.hasMailboxes',
      params: { evs: 'EVS1', users },
    });
  });

  it('applies only to the System Attendant resource', () => {
    expect(validateCommand(stopped().world, { ...remove, resource: 'Disk S:' })).toMatchObject({
      reason: 'exchange.notAttendant',
    });
  });

  it('preserves the downtime already recorded for the server (E-69)', () => {
    const run = stopped();
    run.world = withUsers(run.world, 0);
    run.wait(minutes(1));
    const lost = lostUserMs(run.world);
    expect(lost).toBeGreaterThan(0);
    run.do(remove);
    expect(findEvsByName(run.world, 'EVS1')).toBeUndefined();
    expect(run.world.events.map(({ type }) => type)).toContain('evs.removed');
    const report = () => buildScoreReport(run.world, { horizonMs: hours(8), floorUserMs: null });
    const before = report();
    expect(before.lostUserMinutesByEvs.EVS1).toBeGreaterThan(0);
    expect(before.causes.reduce((sum, { userMs }) => sum + userMs, 0)).toBe(before.lostUserMs);
    run.wait(minutes(10));
    expect(report().lostUserMs).toBe(before.lostUserMs);
    expect(report().lostUserMinutesByEvs).toEqual(before.lostUserMinutesByEvs);
    expect(evaluatePredicate(run.world, { kind: 'evsRemoved', evs: 'EVS1' })).toBe(true);
  });

  it('differs from Delete, after which downtime continues to accumulate (E-70)', () => {
    const run = stopped();
    run.do({ type: 'deleteResource', resource: 'SA (EVS1)' });
    expect(evaluatePredicate(run.world, { kind: 'evsRemoved', evs: 'EVS1' })).toBe(false);
    const lost = lostUserMs(run.world);
    run.wait(minutes(1));
    expect(lostUserMs(run.world)).toBeGreaterThan(lost);
    run.do({
      type: 'createResource',
      resource: 'SA again',
      description: '',
      resourceType: 'Microsoft Exchange System Attendant',
      group: 'EVS1',
      separateMonitor: false,
      possibleOwners: [],
      dependsOn: ['Name (EVS1)', 'Disk S:'],
      parameters: {
        administrativeGroup: 'First Administrative Group',
        routingGroup: 'First Routing Group',
        dataDirectory: 'S:\\Exchsrvr',
      },
    });
    expect(run.world.events.map(({ type }) => type)).toContain('evs.reused');
    run.do({ type: 'onlineGroup', group: 'EVS1' });
    run.wait(minutes(5));
    const after = lostUserMs(run.world);
    run.wait(minutes(5));
    expect(lostUserMs(run.world)).toBe(after);
  });
});

/** Adds a second virtual server to the Cluster Group, with the given numbers of users and storage groups. */
function twoServers(owner: string, users: number, storageGroups: number): World {
  const run = createClusterRun();
  if (owner !== ownerOf(run.world, 'Cluster Group'))
    run.do({ type: 'moveGroup', group: 'Cluster Group', to: owner });
  run.wait(minutes(2));
  const { world } = run;
  const evs = findEvsByName(world, 'EVS1');
  const group = findGroupByName(world, 'Cluster Group');
  if (evs === undefined || group === undefined) throw new Error('EVS1 or the Cluster Group is missing.');
  const groups = createInitialStorageGroups(world, 'EVS2', 'S:\\Exchsrvr', { users, storageGroups });
  const other = {
    ...evs,
    id: 'evs:EVS2' as const,
    name: 'EVS2',
    group: group.id,
    users,
    storageGroups: groups,
  };
  return { ...world, entities: { ...world.entities, evs: { ...world.entities.evs, 'evs:EVS2': other } } };
}

function ownerOf(world: World, name: string): string {
  const group = findGroupByName(world, name);
  return group === undefined ? '' : (world.entities.node[group.owner]?.name ?? '');
}

function withUsers(world: World, users: number): World {
  const evs = findEvsByName(world, 'EVS1');
  if (evs === undefined) throw new Error('no EVS1');
  const table = { ...world.entities.evs, [evs.id]: { ...evs, users } };
  return { ...world, entities: { ...world.entities, evs: table } };
}

describe('two virtual servers on two nodes (L-5, L-8 to L-10)', () => {
  it('are at risk above 1,900 clients on a node (L-10)', () => {
    const world = twoServers('NODE2', 10, 1);
    expect(listCurrentRiskReasons(withUsers(world, 1_900))).not.toContain('load');
    expect(listCurrentRiskReasons(withUsers(world, 1_901))).toContain('load');
    expect(listCurrentRiskReasons(withUsers(createClusterRun().world, 5_000))).not.toContain('load');
  });

  it('are at risk if one node could not mount all of their storage groups (L-5, L-6)', () => {
    expect(listCurrentRiskReasons(twoServers('NODE2', 10, 3))).not.toContain('node');
    expect(listCurrentRiskReasons(twoServers('NODE2', 10, 4))).toContain('node');
  });
});
