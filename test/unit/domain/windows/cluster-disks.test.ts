import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import {
  isWindowsRunning,
  listNodesWithDiskMounted,
  listWindowsEvents,
  nodeState,
  visibleDisks,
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

function cluster(): EngineHarness {
  const run = new EngineHarness(twoNodeRoom());
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  prepareWindows(run);
  buildCluster(run);
  return run;
}

const letter = (node: string): Command => ({ type: 'changeDriveLetter', node, disk: 2, letter: 'T' });

describe('cluster disks', () => {
  it('are visible to both nodes but accessible only to the owner (L-41)', () => {
    const run = cluster();
    expect(visibleDisks(run.world, 'node:NODE2').map((disk) => disk.number)).toEqual([1, 2]);
    expect(listNodesWithDiskMounted(run.world, 'disk:2')).toEqual(['node:NODE1']);
    expect(run.try(letter('NODE2'))).toMatchObject({ ok: false, reason: 'disk.heldByCluster' });
    expect(run.try(letter('NODE1')).ok).toBe(true);
    expect(
      run.try({ type: 'formatVolume', node: 'NODE1', disk: 2, fileSystem: 'NTFS', label: '', letter: 'T' }),
    ).toMatchObject({ ok: false, reason: 'disk.heldByCluster' });
  });

  it('move cleanly, with no failure reported, when the owner shuts down', () => {
    const run = cluster();
    const before = run.world.events.length;
    run.do({ type: 'shutDownComputer', node: 'NODE1' });
    run.wait(minutes(3));
    expect(isWindowsRunning(run.world, 'node:NODE1')).toBe(false);
    expect(nodeState(run.world, 'node:NODE2')).toBe('Up');
    expect(listNodesWithDiskMounted(run.world, 'disk:1')).toEqual(['node:NODE2']);
    const eventTypes = run.world.events.slice(before).map((event) => event.type);
    expect(eventTypes).not.toContain('node.removed');
    expect(eventTypes).not.toContain('quorum.lost');
    expect(listWindowsEvents(run.world, 'NODE1').map((event) => event.eventId)).toContain(1063);
  });
});
