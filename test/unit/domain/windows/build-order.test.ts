import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { listNodesWithDiskMounted, listWindowsEvents, suitableQuorumDisks } from '#domain/selectors';
import { minutes } from '#kernel';
import {
  buildCluster,
  powerOnDevices,
  prepareWindows,
  wiringCommands,
} from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

const format = (node: string, letter = 'S'): Command => ({
  type: 'formatVolume',
  node,
  disk: 2,
  fileSystem: 'NTFS',
  label: 'Data',
  letter,
});
const letter = (node: string): Command => ({ type: 'changeDriveLetter', node, disk: 2, letter: 'S' });

/** Starts both servers and initializes the data disk. */
function bothOn(): EngineHarness {
  const run = new EngineHarness(twoNodeRoom());
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  run.do({ type: 'initialiseDisk', node: 'NODE1', disk: 2 });
  return run;
}

function formatAndWait(run: EngineHarness, node: string): void {
  run.do(format(node));
  run.wait(minutes(1));
}

const fileSystem = (run: EngineHarness) => run.world.entities.disk['disk:2']?.volume?.fileSystem;

describe('two servers that share a disk without a cluster (L-56)', () => {
  it('leave the volume intact if only one of them writes to it', () => {
    const run = bothOn();
    formatAndWait(run, 'NODE1');
    formatAndWait(run, 'NODE1');
    expect(fileSystem(run)).toBe('NTFS');
    run.do({ type: 'restartComputer', node: 'NODE2' });
    run.wait(minutes(5));
    expect(fileSystem(run)).toBe('NTFS');
  });

  it('corrupt the volume when both format it (L-41)', () => {
    const run = bothOn();
    formatAndWait(run, 'NODE1');
    formatAndWait(run, 'NODE2');
    expect(fileSystem(run)).toBe('RAW');
    expect(suitableQuorumDisks(run.world, ['NODE1'])).toEqual([]);
  });

  it('corrupt the volume when both mount it, and both log an NTFS error (V-57)', () => {
    const run = bothOn();
    formatAndWait(run, 'NODE1');
    run.do(letter('NODE2'));
    expect(fileSystem(run)).toBe('RAW');
    for (const node of ['NODE1', 'NODE2']) {
      const entries = listWindowsEvents(run.world, node).filter(({ eventId }) => eventId === 55);
      expect(entries).toMatchObject([{ source: 'Ntfs', level: 'error' }]);
    }
  });

  it('can reformat a corrupt volume once one of them is shut down', () => {
    const run = bothOn();
    formatAndWait(run, 'NODE1');
    run.do(letter('NODE2'));
    expect(run.try({ type: 'convertFileSystem', node: 'NODE1', disk: 2 })).toMatchObject({
      reason: 'volume.unreadable',
    });
    run.do({ type: 'shutDownComputer', node: 'NODE2' });
    run.wait(minutes(3));
    formatAndWait(run, 'NODE1');
    expect(fileSystem(run)).toBe('NTFS');
    expect(listNodesWithDiskMounted(run.world, 'disk:2')).toEqual(['node:NODE1']);
  });

  it('can safely use the volume one at a time', () => {
    const run = bothOn();
    formatAndWait(run, 'NODE1');
    run.do({ type: 'shutDownComputer', node: 'NODE1' });
    run.wait(minutes(3));
    run.do(letter('NODE2'));
    formatAndWait(run, 'NODE2');
    expect(fileSystem(run)).toBe('NTFS');
  });

  it('are prevented from concurrent access once a cluster is created', () => {
    const run = new EngineHarness(twoNodeRoom());
    for (const command of wiringCommands) run.do(command);
    powerOnDevices(run);
    prepareWindows(run);
    buildCluster(run);
    expect(run.try(letter('NODE2'))).toMatchObject({ reason: 'disk.heldByCluster' });
    run.do(letter('NODE1'));
    expect(fileSystem(run)).toBe('NTFS');
  });
});

describe('an unreadable volume', () => {
  it('cannot be used for a Physical Disk resource', () => {
    const run = new EngineHarness(twoNodeRoom());
    for (const command of wiringCommands) run.do(command);
    powerOnDevices(run);
    prepareWindows(run);
    run.do(letter('NODE2'));
    run.do({ type: 'shutDownComputer', node: 'NODE2' });
    run.wait(minutes(3));
    expect(() => buildCluster(run)).toThrow('NODE2');
    expect(
      run.try({
        type: 'createResource',
        resource: 'Data',
        description: '',
        resourceType: 'Physical Disk',
        group: 'Cluster Group',
        separateMonitor: false,
        possibleOwners: [],
        dependsOn: [],
        parameters: { disk: 'S' },
      }),
    ).toMatchObject({ reason: 'volume.unreadable' });
  });
});
