import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { suitableQuorumDisks } from '#domain/selectors';
import { minutes } from '#kernel';
import { powerOnDevices, wiringCommands } from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

const target = { node: 'NODE1', disk: 2 } as const;
const toMbr: Command = { type: 'convertDisk', ...target, to: 'mbr' };

function started(): EngineHarness {
  const setup = twoNodeRoom();
  const disks = setup.disks.map((disk) => (disk.number === 2 ? { ...disk, gpt: true } : disk));
  const run = new EngineHarness({ ...setup, disks });
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  return run;
}

function format(run: EngineHarness): void {
  run.do({ type: 'formatVolume', ...target, fileSystem: 'NTFS', label: 'Data', letter: 'S' });
  run.wait(minutes(1));
}

describe('a disk with a GUID partition table (L-33)', () => {
  it('cannot be a cluster disk, even when formatted', () => {
    const run = started();
    expect(run.world.entities.disk['disk:2']).toMatchObject({ initialised: true, gpt: true });
    format(run);
    expect(suitableQuorumDisks(run.world, ['NODE1'])).toEqual([]);
  });

  it('can be converted to MBR only when empty', () => {
    const run = started();
    format(run);
    expect(run.try(toMbr)).toMatchObject({ reason: 'disk.stillHasVolume' });
    run.do({ type: 'deleteVolume', ...target });
    run.do(toMbr);
    expect(run.world.entities.disk['disk:2']).not.toHaveProperty('gpt');
    expect(run.try(toMbr)).toMatchObject({ reason: 'disk.alreadyMbr' });
    format(run);
    expect(suitableQuorumDisks(run.world, ['NODE1']).map(({ number }) => number)).toEqual([2]);
  });
});
