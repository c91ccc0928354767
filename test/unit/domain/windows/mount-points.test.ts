import { describe, expect, it } from 'vitest';
import type { Command, WorldSetup } from '#domain';
import {
  findMountPointProblem,
  findResourceByName,
  listWindowsEvents,
  resourceState,
  volumeAccessPath,
} from '#domain/selectors';
import { minutes } from '#kernel';
import {
  buildCluster,
  powerOnDevices,
  prepareWindows,
  wiringCommands,
} from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

function threeDisks(): WorldSetup {
  const setup = twoNodeRoom();
  return { ...setup, disks: [...setup.disks, { array: 'ARRAY1', number: 3, sizeMb: 51_200 }] };
}

const target = { node: 'NODE1', disk: 3 } as const;
const format = (mountPath: string): Command => ({
  type: 'formatVolume',
  ...target,
  fileSystem: 'NTFS',
  label: 'Logs',
  letter: '',
  mountPath,
});
const mount = (path: string): Command => ({ type: 'addMountPoint', ...target, path });

/** Creates drives Q and S and initializes disk 3. */
function prepared(): EngineHarness {
  const run = new EngineHarness(threeDisks());
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  prepareWindows(run);
  run.do({ type: 'initialiseDisk', ...target });
  return run;
}

/** Builds a cluster in which disk 3 is mounted at S:\Logs and has its own group. */
function clustered(): EngineHarness {
  const run = prepared();
  run.do(format('S:\\Logs'));
  run.wait(minutes(1));
  buildCluster(run);
  return run;
}

const getDisk3 = (run: EngineHarness) => {
  const disk = run.world.entities.disk['disk:3'];
  if (disk === undefined) throw new Error('There is no disk 3.');
  return disk;
};
const problem = (run: EngineHarness) => findMountPointProblem(run.world, getDisk3(run));
const invalidMountEvents = (run: EngineHarness) =>
  listWindowsEvents(run.world, 'NODE1').filter(({ eventId }) => eventId === 1183);
const state = (run: EngineHarness, name: string) => {
  const resource = findResourceByName(run.world, name);
  return resource === undefined ? null : resourceState(run.world, resource.id);
};

describe('a volume mount point (L-14)', () => {
  it('needs no drive letter', () => {
    const run = prepared();
    run.do(format('S:\\Logs'));
    run.wait(minutes(1));
    expect(getDisk3(run).volume).toMatchObject({ letter: '', mountedAt: { disk: 'disk:2', folder: 'Logs' } });
    expect(volumeAccessPath(run.world, getDisk3(run))).toBe('S:\\Logs');
  });

  it('requires an unused folder on another shared NTFS volume', () => {
    const run = prepared();
    const rejectionFor = (path: string) => {
      const result = run.try(mount(path));
      return result.ok ? null : result.reason;
    };
    expect(run.try(mount('S:\\Logs'))).toMatchObject({ reason: 'disk.noVolume' });
    run.do(format('S:\\Logs'));
    run.wait(minutes(1));
    expect(rejectionFor('Q:\\More')).toBe('mount.alreadyMounted');
    run.do({ type: 'removeMountPoint', ...target });
    expect(rejectionFor('S:')).toBe('mount.pathInvalid');
    expect(rejectionFor('C:\\Logs')).toBe('mount.hostNotShared');
    expect(rejectionFor('T:\\Logs')).toBe('mount.hostNotShared');
    expect(rejectionFor('S:\\Logs')).toBeNull();
    expect(run.try({ type: 'addMountPoint', node: 'NODE1', disk: 1, path: 's:\\logs' })).toMatchObject({
      reason: 'mount.folderTaken',
    });
  });

  it('is removed when its host volume is deleted', () => {
    const run = prepared();
    run.do(format('S:\\Logs'));
    run.wait(minutes(1));
    run.do({ type: 'deleteVolume', node: 'NODE1', disk: 2 });
    expect(getDisk3(run).volume).not.toHaveProperty('mountedAt');
    run.do({ type: 'changeDriveLetter', ...target, letter: 'T' });
    expect(volumeAccessPath(run.world, getDisk3(run))).toBe('T:');
  });
});

describe('a mount point in a cluster (L-15)', () => {
  it('is logged as invalid if its disk is in a different group from the host disk', () => {
    const run = clustered();
    expect(state(run, 'Disk 3')).toBe('Online');
    expect(problem(run)).toBe('otherGroup');
    expect(invalidMountEvents(run)).toMatchObject([{ source: 'ClusSvc', level: 'error' }]);
  });

  it('is valid if its disk is in the same group as the host disk and depends on it', () => {
    const run = clustered();
    const group =
      run.world.entities.group[findResourceByName(run.world, 'Disk S:')?.group ?? 'grp:']?.name ?? '';
    run.do({ type: 'offlineResource', resource: 'Disk 3' });
    run.wait(minutes(1));
    run.do({ type: 'changeResourceGroup', resource: 'Disk 3', group });
    expect(problem(run)).toBe('noDependency');
    run.do({ type: 'setResourceProperties', resource: 'Disk 3', dependsOn: ['Disk S:'] });
    run.do({ type: 'onlineResource', resource: 'Disk 3' });
    run.wait(minutes(1));
    expect(problem(run)).toBeNull();
    expect(invalidMountEvents(run)).toHaveLength(1);
    run.do({ type: 'moveGroup', group, to: 'NODE2' });
    run.wait(minutes(1));
    expect(state(run, 'Disk 3')).toBe('Online');
    expect(listWindowsEvents(run.world, 'NODE2').filter(({ eventId }) => eventId === 1183)).toEqual([]);
  });
});
