import { describe, expect, it } from 'vitest';
import { buildScoreReport, type Command, validateCommand, type World } from '#domain';
import { countAllAffectedUsers, findEvsByName, getStoreState } from '#domain/selectors';
import { hours, minutes } from '#kernel';
import { createClusterRun } from '../../../support/build-cluster.ts';
import type { EngineHarness } from '../../../support/engine-harness.ts';

const diskS: Command = {
  type: 'createResource',
  resource: 'Disk S:',
  description: '',
  resourceType: 'Physical Disk',
  group: 'EVS1',
  separateMonitor: false,
  possibleOwners: [],
  dependsOn: [],
  parameters: { disk: 'S' },
};
const attendant: Command = {
  ...diskS,
  resource: 'SA (EVS1)',
  resourceType: 'Microsoft Exchange System Attendant',
  dependsOn: ['Name (EVS1)', 'Disk S:'],
  parameters: {
    administrativeGroup: 'First Administrative Group',
    routingGroup: 'First Routing Group',
    dataDirectory: 'S:\\Exchsrvr',
  },
};
const mount: Command = {
  type: 'mountStore',
  node: 'NODE1',
  server: 'EVS1',
  storageGroup: 'First Storage Group',
  store: 'Mailbox Store (EVS1)',
};
const score = (world: World) => buildScoreReport(world, { horizonMs: hours(24), floorUserMs: 1e9 });
const firstStore = ({ world }: EngineHarness) => findEvsByName(world, 'EVS1')?.storageGroups[0]?.stores[0];

/** Removes the database disk from the cluster so that Windows can modify it. */
function withUnclusteredDisk(): EngineHarness {
  const run = createClusterRun();
  run.do({ type: 'offlineGroup', group: 'EVS1' });
  run.wait(minutes(5));
  run.do({ type: 'deleteResource', resource: 'SA (EVS1)' });
  run.do({ type: 'deleteResource', resource: 'Disk S:' });
  return run;
}

function recreateResources(run: EngineHarness): void {
  run.do(diskS);
  run.do({ type: 'onlineGroup', group: 'EVS1' });
  run.wait(minutes(2));
  run.do(attendant);
  run.do({ type: 'onlineGroup', group: 'EVS1' });
  run.wait(minutes(10));
}

const destructiveCommands: readonly (readonly [string, Command])[] = [
  ['deleted', { type: 'deleteVolume', node: 'NODE1', disk: 2 }],
  [
    'formatted',
    { type: 'formatVolume', node: 'NODE1', disk: 2, fileSystem: 'NTFS', label: 'Data', letter: 'S' },
  ],
];

describe('the database volume', () => {
  it.each(destructiveCommands)('reports mail loss exactly once when it is %s', (_how, command) => {
    const run = withUnclusteredDisk();
    expect(score(run.world).dataLoss).toBe(false);
    run.do(command);
    run.wait(minutes(5));
    expect(score(run.world).dataLoss).toBe(true);
    const lossEvents = run.world.events.filter(({ type }) => type === 'mail.destroyed');
    expect(lossEvents).toMatchObject([
      { data: { evs: 'EVS1', mailboxes: findEvsByName(run.world, 'EVS1')?.users } },
    ]);
  });

  it('loses no data if it is returned to the cluster unchanged', () => {
    const run = withUnclusteredDisk();
    recreateResources(run);
    expect(countAllAffectedUsers(run.world)).toBe(0);
    expect(score(run.world).dataLoss).toBe(false);
  });

  it('leaves the store dismounted after a format, until it is mounted with an empty database', () => {
    const run = withUnclusteredDisk();
    run.do({ type: 'formatVolume', node: 'NODE1', disk: 2, fileSystem: 'NTFS', label: 'Data', letter: 'S' });
    run.wait(minutes(2));
    recreateResources(run);
    expect(getStoreState(run.world, firstStore(run) ?? expect.fail())).toBe('dismounted.missing');
    expect(countAllAffectedUsers(run.world)).toBe(findEvsByName(run.world, 'EVS1')?.users);
    expect(validateCommand(run.world, mount)).toMatchObject({
      ok: true,
      warnings: [{ reason: 'store.filesMissing' }],
    });
    run.do(mount);
    expect(countAllAffectedUsers(run.world)).toBe(0);
    expect(getStoreState(run.world, firstStore(run) ?? expect.fail())).toBe('mounted.idle');
    expect(score(run.world).dataLoss).toBe(true);
  });

  it('limits the medal to bronze if it is deleted', () => {
    const run = withUnclusteredDisk();
    const won = (world: World): World => ({ ...world, goal: { ...world.goal, outcome: 'won' } });
    expect(score(won(run.world)).medal).toBe('gold');
    run.do({ type: 'deleteVolume', node: 'NODE1', disk: 2 });
    expect(score(won(run.world)).medal).toBe('bronze');
  });
});

it('reports no availability until users have been served', () => {
  const { world } = createClusterRun();
  expect(score(world).served).toBe(true);
  expect(score({ ...world, entities: { ...world.entities, evs: {} } }).served).toBe(false);
});
