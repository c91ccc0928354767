import { describe, expect, it } from 'vitest';
import { minutes } from '#kernel';
import { powerOnDevices, wiringCommands } from '../../support/build-cluster.ts';
import { EngineHarness } from '../../support/engine-harness.ts';
import { twoNodeRoom } from '../../support/worlds.ts';
import { clusterRun, typeLine } from './support.ts';

function withFat32(): EngineHarness {
  const run = new EngineHarness(twoNodeRoom());
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  const on = { node: 'NODE1', disk: 2 };
  run.do({ type: 'initialiseDisk', ...on });
  run.do({ type: 'formatVolume', ...on, fileSystem: 'FAT32', label: 'DATA', letter: 'S' });
  run.wait(minutes(1));
  return run;
}

describe('convert', () => {
  it('converts FAT32 to NTFS by submitting convertFileSystem (L-32)', () => {
    const run = withFat32();
    const typed = typeLine(run, 'convert s: /FS:NTFS /v');
    expect(typed.commands).toEqual([{ type: 'convertFileSystem', node: 'NODE1', disk: 2 }]);
    expect(typed.text).toContain('The type of the file system is FAT32.');
    expect(typed.text).toContain('Conversion complete.');
    expect(typed.exitCode).toBe(0);
    expect(run.world.entities.disk['disk:2']?.volume?.fileSystem).toBe('NTFS');
    expect(typeLine(run, 'convert s: /fs:ntfs').text).toContain('Drive S: is already NTFS.');
  });

  it('does not convert a clustered volume', () => {
    const run = clusterRun();
    const typed = typeLine(run, 'convert s: /fs:ntfs');
    expect(typed).toMatchObject({ commands: [], exitCode: 1 });
    const disk = run.world.entities.disk['disk:2'];
    if (disk?.volume == null) throw new Error('no volume');
    const volume = { ...disk.volume, fileSystem: 'FAT32' as const };
    const entities = {
      ...run.world.entities,
      disk: { ...run.world.entities.disk, 'disk:2': { ...disk, volume } },
    };
    run.world = { ...run.world, entities };
    expect(typeLine(run, 'convert s: /fs:ntfs').text).toContain('The drive cannot be locked');
  });

  it.each([
    ['convert', 'The syntax of this command is:'],
    ['convert s:', 'The syntax of this command is:'],
    ['convert /?', 'The syntax of this command is:'],
    ['convert s: /fs:fat32', 'only to NTFS'],
    ['convert c: /fs:ntfs', 'Drive C: is already NTFS.'],
    ['convert x: /fs:ntfs', 'Cannot open volume'],
    ['convert s: ntfs', 'Invalid parameter - ntfs'],
  ])('%s: %s', (line, part) => {
    const typed = typeLine(withFat32(), line);
    expect(typed.text).toContain(part);
    expect(typed.commands).toEqual([]);
  });
});
