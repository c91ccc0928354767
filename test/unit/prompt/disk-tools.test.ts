import { describe, expect, it, test } from 'vitest';
import { findResourceByName, resourceState } from '#domain/selectors';
import { minutes } from '#kernel';
import { finishCommand, getTabCompletions, initialShellState, planCommandLine } from '#prompt';
import type { EngineHarness } from '../../support/engine-harness.ts';
import { clusterRun, typeLine } from './support.ts';

const DISK = 'cluster res "Disk S:"';
const onNode2 = initialShellState('NODE2');

function runWith(fault: 'dirty' | 'signature' | 'letterTaken'): EngineHarness {
  const run = clusterRun();
  run.do({ type: 'injectFault', fault, target: { kind: 'resource', resource: 'Disk S:' } });
  return run;
}

const diskState = ({ world }: EngineHarness) =>
  resourceState(world, findResourceByName(world, 'Disk S:')?.id ?? 'res:');

function cycleDisk(run: EngineHarness): void {
  typeLine(run, `cluster group EVS1 /offline /wait`);
  run.do({ type: 'onlineResource', resource: 'Disk S:' });
  run.wait(minutes(1));
}

/** Types the lines in an interactive diskpart session, and returns the last output. */
function inDiskpart(run: EngineHarness, node: string, ...lines: readonly string[]): string {
  const opened = typeLine(run, 'diskpart', initialShellState(node));
  return lines.reduce(({ place }, line) => typeLine(run, line, place), opened).text;
}

describe('a dirty volume', () => {
  it('is reported until chkdsk /f repairs it (H-9)', () => {
    const run = runWith('dirty');
    const check = (line: string, text: string, exitCode: number) =>
      expect(typeLine(run, line)).toMatchObject({ text: expect.stringContaining(text), exitCode });
    check('chkdsk s:', 'found problems', 3);
    check('chkntfs c: s:', 'S: is dirty', 1);
    check(`${DISK} /maint:on & chkdsk s: /x`, 'made corrections', 1);
    check('chkdsk s:', 'no problems', 0);
  });

  it('stays dirty after Ctrl+C (H-9, H-10)', () => {
    const run = runWith('dirty');
    const plan = planCommandLine(run.world, initialShellState('NODE1'), 'chkdsk s: /x');
    const results = [...plan.commands, plan.waitFor?.cancel ?? []].flat().map((command) => run.try(command));
    expect(finishCommand(plan, results, run.world).place.errorLevel).toBe(3_221_225_786);
    expect(typeLine(run, 'fsutil dirty query s:').text).toBe('Volume - S: is Dirty');
  });

  it('comes online unchecked if SkipChkdsk is set during the check and chkdsk is ended (H-7)', () => {
    const run = runWith('dirty');
    cycleDisk(run);
    expect(typeLine(run, `${DISK} /priv SkipChkdsk=1`).exitCode).toBe(0);
    expect(diskState(run)).toBe('Online Pending');
    expect(typeLine(run, 'tasklist').text).toContain('chkdsk.exe');
    expect(typeLine(run, 'taskkill /im chkdsk.exe')).toMatchObject({ commands: [], exitCode: 1 });
    expect(typeLine(run, 'taskkill /s NODE1 /f /im chkdsk*', onNode2).text).toMatch(/^SUCCESS/);
    run.wait(minutes(1));
    expect(diskState(run)).toBe('Online');
    expect(typeLine(run, 'chkntfs s:').exitCode).toBe(1);
  });
});

test.each(['/s 0x', '-s ', '-S'])('dumpcfg %s restores the signature that /priv shows (H-31)', (prefix) => {
  const run = runWith('signature');
  typeLine(run, `${DISK} /prop RestartAction=0`);
  cycleDisk(run);
  expect(diskState(run)).toBe('Failed');
  expect(typeLine(run, `${DISK} /priv SkipChkdsk=1`).exitCode).toBe(0);
  const properties = typeLine(run, `${DISK} /priv`).text;
  const signature = /Signature +\d+ \(0x(\w+)\)/.exec(properties)?.[1]?.toUpperCase().padStart(8, '0');
  expect(properties).toMatch(/Drive *$/m);
  expect(typeLine(run, 'dumpcfg').text).not.toContain(signature);
  expect(typeLine(run, 'dir s:').exitCode).toBe(1);
  expect(typeLine(run, `dumpcfg ${prefix}${signature} 2 && ${DISK} /online /wait`).exitCode).toBe(0);
  expect(inDiskpart(run, 'NODE1', 'select disk 2', 'detail disk')).toContain(`Disk ID: ${signature}`);
  expect(typeLine(run, 'dir s:').exitCode).toBe(0);
});

test('diskpart extends a volume from a script, but not from a pipe (H-21)', () => {
  const run = clusterRun();
  expect(inDiskpart(run, 'NODE1', 'sel vol s', 'extend')).toContain('could not change');
  run.do({ type: 'growArrayDisk', disk: 2, byMb: 51_200 });
  const script = ['sel vol s', 'rescan', 'list disk', 'extend', 'list disk'];
  const { place } = typeLine(run, script.map((line) => `echo ${line} >> x.txt`).join(' & '));
  expect(typeLine(run, 'type x.txt | diskpart', place).text).toContain('No changes were made');
  expect(typeLine(run, 'diskpart /s x.txt', place).text).toMatch(
    /Disk 2 +Online +(\d+) GB +50 GB.*successfully extended.*Disk 2 +Online +\1 GB +0 B/s,
  );
  expect(typeLine(run, 'diskpart < x.txt', place).exitCode).toBe(4);
});

describe('a USB disk with the letter of a cluster disk (H-36)', () => {
  it('hides the cluster disk until its letter is removed', () => {
    const run = runWith('letterTaken');
    typeLine(run, 'cluster group EVS1 /offline /wait & cluster group EVS1 /moveto:NODE2 /wait');
    typeLine(run, `${DISK} /online /wait`);
    const type = (line: string) => typeLine(run, line, onNode2).text;
    expect(type('dir s:')).toMatch(/drive S is USB.*File Not Found/s);
    expect(type('cd s:\\exchsrvr')).toContain('cannot find');
    expect(type('chkdsk s:')).toContain('label is USB');
    expect(type('mountvol').match(/^ +S:\\$/gm)).toHaveLength(1);
    expect(type('echo list volume | diskpart')).toMatch(/Volume 1 {7}Data.*Volume 2 +S +USB/s);
    expect(type('mountvol s: /d & dir /b s:')).toMatch(/exchsrvr/i);
  });

  it('can be given a different letter, and keeps its files', () => {
    const run = runWith('letterTaken');
    const { place } = typeLine(run, 'echo kept > s:\\a.txt', onNode2);
    expect(inDiskpart(run, 'NODE2', 'sel vol s', 'assign letter=c')).toContain('could not change');
    expect(inDiskpart(run, 'NODE2', 'sel vol s', 'rem ove', 'assign letter=u')).toContain('assigned');
    expect(typeLine(run, 'type u:\\a.txt', place).text).toContain('kept');
    expect(inDiskpart(run, 'NODE2', 'sel vol u', 'remove letter=s')).toContain('not the specified one');
    expect(inDiskpart(run, 'NODE2', 'sel vol u', 'remove')).toContain('removed');
    expect(typeLine(run, 'u:', onNode2).exitCode).toBe(1);
  });
});

test('invalid command lines fail and change nothing', () => {
  const run = clusterRun();
  for (const [line, exitCode] of Object.entries({
    'dumpcfg /s 1234 2': 1,
    'dumpcfg /s 1A2B3C4D': 1,
    'dumpcfg /s 1A2B3C4D 0': 1,
    'dumpcfg /s 1A2B3C4D 99': 1,
    'fsutil dirty set s:': 1,
    'fsutil dirty query z:': 1,
    'chkntfs /c s:': 2,
    'taskkill /f /im store.exe': 1,
    'taskkill /f /im chkdsk.exe': 128,
    [`${DISK} /priv Signature=1`]: 5089,
  })) {
    const result = typeLine(run, line);
    expect([line, result.exitCode, result.results.some(({ ok }) => ok)]).toEqual([line, exitCode, false]);
  }
});

test('Tab completes the disk tools', () => {
  const { world } = clusterRun();
  const lines = ['dump', 'fsutil dirty ', 'fsutil dirty query s', 'taskkill /f /im ch'];
  const choices = lines.flatMap((line) => getTabCompletions(world, line).choices);
  expect(choices).toEqual(['dumpcfg', 'query', 'S:', 'chkdsk.exe']);
});
