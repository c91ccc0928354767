import { describe, expect, it } from 'vitest';
import { minutes } from '#kernel';
import { powerOnDevices, wiringCommands } from '../../support/build-cluster.ts';
import { EngineHarness } from '../../support/engine-harness.ts';
import { twoNodeRoom } from '../../support/worlds.ts';
import { clusterRun, typeLine } from './support.ts';

const name = (number: number) =>
  `\\\\?\\Volume{6f1a2c40-5b7e-11d8-a0c3-${String(number).padStart(12, '0')}}\\`;

function withVolumes(): EngineHarness {
  const run = new EngineHarness(twoNodeRoom());
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  for (const [disk, letter] of [
    [1, 'Q'],
    [2, 'S'],
  ] as const) {
    run.do({ type: 'initialiseDisk', node: 'NODE1', disk });
    run.do({ type: 'formatVolume', node: 'NODE1', disk, fileSystem: 'NTFS', label: 'DATA', letter });
    run.wait(minutes(1));
  }
  return run;
}

describe('mountvol (L-14)', () => {
  it('lists volumes and their mount points', () => {
    const { text } = typeLine(withVolumes(), 'mountvol');
    expect(text).toContain(
      `    ${name(0)}\n        C:\\\n\n    ${name(1)}\n        Q:\\\n\n    ${name(2)}\n        S:\\`,
    );
    expect(typeLine(withVolumes(), 'mountvol s: /L').text).toBe(`    ${name(2)}`);
  });

  it('adds and removes drive letters and mount points with the same commands as Disk Management', () => {
    const run = withVolumes();
    const removed = typeLine(run, 'mountvol S: /D');
    expect(removed.commands).toEqual([{ type: 'removeDriveLetter', node: 'NODE1', disk: 2 }]);
    expect(removed.text).toContain('will no longer be able to find their files');
    expect(typeLine(run, 'mountvol').text).toContain(`${name(2)}\n        *** NO MOUNT POINTS ***`);
    expect(typeLine(run, 'mountvol s: /d')).toMatchObject({ exitCode: 1, commands: [] });
    expect(typeLine(run, `mountvol Q:\\Data ${name(2)}`).commands).toEqual([
      { type: 'addMountPoint', node: 'NODE1', disk: 2, path: 'Q:\\Data' },
    ]);
    expect(typeLine(run, 'mountvol').text).toContain(`${name(2)}\n        Q:\\Data\\`);
    expect(typeLine(run, 'mountvol q:\\data /d').commands).toEqual([
      { type: 'removeMountPoint', node: 'NODE1', disk: 2 },
    ]);
    expect(typeLine(run, `mountvol t:\\ ${name(2)}`).commands).toEqual([
      { type: 'changeDriveLetter', node: 'NODE1', disk: 2, letter: 'T' },
    ]);
    expect(run.world.entities.disk['disk:2']?.volume?.letter).toBe('T');
  });

  it.each([
    ['mountvol /?', 'MOUNTVOL [drive:]path volume'],
    ['mountvol s:', 'MOUNTVOL [drive:]path volume'],
    ['mountvol c: /d', 'cannot change the mount point of the system volume'],
    ['mountvol x: /l', 'cannot find the volume'],
    [`mountvol t: ${name(2)}`, 'already has a drive letter'],
    [`mountvol t: ${name(7)}`, 'cannot find the volume'],
    [`mountvol t: ${name(0)}`, 'cannot change the mount point of the system volume'],
  ])('%s: %s', (line, part) => {
    const typed = typeLine(withVolumes(), line);
    expect(typed.text).toContain(part);
    expect(typed.commands).toEqual([]);
  });

  it('omits a volume whose disk is owned by another node', () => {
    const run = clusterRun();
    expect(typeLine(run, 'mountvol').text).toContain('S:\\');
    expect(typeLine(run, 'mountvol', { node: 'NODE2', cwd: 'C:\\', errorLevel: 0 }).text).not.toContain(
      'S:\\',
    );
  });
});
