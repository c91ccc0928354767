import { describe, expect, it, test } from 'vitest';
import { initialShellState } from '#prompt';
import { clusterRun, twoHosts, typeLine } from './support.ts';

const add = 'reg add HKLM\\Software\\Vendor\\App';
const remove = 'reg delete HKLM\\Software\\Vendor\\App';

describe('reg', () => {
  test('shows a key with its values and immediate subkeys', () => {
    const run = clusterRun();
    expect(typeLine(run, `${add} /v Port /t REG_DWORD /d 8080`).text).toBe(
      'The operation completed successfully.',
    );
    typeLine(run, `${add} /ve /d "My application"`);
    typeLine(run, `${add}\\Paths /v Log /t REG_EXPAND_SZ /d D:\\Log`);
    expect(typeLine(run, 'reg query hklm\\software\\vendor\\app').text).toBe(
      [
        '',
        'HKEY_LOCAL_MACHINE\\Software\\Vendor\\App',
        '    (default)            REG_SZ        My application',
        '    Port                 REG_DWORD     0x1f90',
        '',
        'HKEY_LOCAL_MACHINE\\Software\\Vendor\\App\\Paths',
      ].join('\n'),
    );
    expect(typeLine(run, 'reg query HKLM\\Software\\Vendor /s').text).toContain(
      'App\\Paths\n    Log                  REG_EXPAND_SZ D:\\Log',
    );
    expect(typeLine(run, 'reg query HKLM\\Software\\Vendor\\App /v port').text).toContain('0x1f90');
    expect(typeLine(run, 'reg query HKLM').text).toContain('HKEY_LOCAL_MACHINE\\SYSTEM');
  });

  test('each server has its own registry', () => {
    const run = clusterRun();
    typeLine(run, `${add} /v Port /d 8080`, initialShellState('NODE2'));
    expect(typeLine(run, 'reg query HKLM\\Software\\Vendor\\App').exitCode).toBe(1);
    expect(typeLine(run, 'reg query HKLM\\Software\\Vendor\\App', initialShellState('NODE2')).exitCode).toBe(
      0,
    );
  });

  test('overwrites a value only with /f and matches its name case-insensitively', () => {
    const run = clusterRun();
    typeLine(run, `${add} /v Port /d 1`);
    expect(typeLine(run, `${add} /v PORT /d 2`)).toMatchObject({ exitCode: 1, commands: [] });
    expect(typeLine(run, `${add} /v PORT /d 2 /f`).exitCode).toBe(0);
    expect(typeLine(run, 'reg query HKLM\\Software\\Vendor\\App').text).toMatch(/Port +REG_SZ +2$/);
  });

  test('searches the subkeys for a value with /s', () => {
    const run = clusterRun();
    typeLine(run, `${add} /v Port /d 8080`);
    expect(typeLine(run, 'reg query HKLM /v port /s').text).toMatch(/App\n +Port .*8080\n\n.*found: 1$/);
  });

  test('deletes a value only after confirmation', () => {
    const run = clusterRun();
    typeLine(run, `${add} /v Port /d 1`);
    const { text, place, commands } = typeLine(run, `${remove} /v PORT`);
    expect({ text, commands }).toEqual({ text: expect.stringContaining('Port will be'), commands: [] });
    expect(typeLine(run, 'n', place)).toMatchObject({ exitCode: 1, commands: [] });
    expect(typeLine(run, 'y', place).text).toBe('The operation completed successfully.');
    expect(typeLine(run, 'reg query HKLM /v Port /s').exitCode).toBe(1);
  });

  it.each([
    ['/v Port', ['(default)', 'Host', 'Log']],
    ['/ve', ['Host', 'Port', 'Log']],
    ['/va', ['Log']],
  ])('delete %s /f leaves %j', (selection, remaining) => {
    const run = clusterRun();
    typeLine(run, `${add} /v Port & ${add} /v Host & ${add} /ve & ${add}\\Paths /v Log`);
    expect(typeLine(run, `${remove} ${selection} /f`).exitCode).toBe(0);
    expect(typeLine(run, 'reg query HKLM\\Software\\Vendor /s').text.match(/\S+(?= +REG_)/g)).toEqual(
      remaining,
    );
  });

  test('a checkpoint replicates a deletion (R-59)', () => {
    const run = clusterRun();
    typeLine(run, `${add} /v Port & ${add} /v Host & cluster res "IP (EVS1)" /addcheck:Software\\Vendor`);
    typeLine(run, `${remove} /v Port /f & cluster group EVS1 /move /wait`);
    const { text } = typeLine(run, 'reg query HKLM\\Software\\Vendor\\App', initialShellState('NODE2'));
    expect(text.match(/\S+(?= +REG_)/g)).toEqual(['Host']);
  });

  test('deleting MaskSourceMAC restores its default (J-3)', () => {
    const run = twoHosts();
    const type = (line: string) => typeLine(run, line, initialShellState('H1'));
    const value = 'HKLM\\SYSTEM\\CurrentControlSet\\Services\\WLBS\\Parameters /v MaskSourceMAC /f';
    expect(type(`reg delete ${value}`).text).toContain('cannot delete');
    expect(type(`reg add ${value} /t REG_DWORD /d 0`).text).not.toContain('no effect');
    expect(type(`reg delete ${value} && nlb params`).text).toMatch(/MaskSourceMAC += 1/);
  });

  it.each([
    ['reg', 1, 'REG QUERY'],
    ['reg /?', 0, 'REG ADD'],
    ['reg add /?', 0, 'REG ADD'],
    ['reg erase HKLM\\Software', 1, 'Invalid argument: erase'],
    ['reg export HKLM\\Software all.reg', 50, 'supports export, but'],
    ['reg delete HKLM\\Software /f', 1, 'cannot delete registry keys'],
    ['reg delete HKLM\\Software\\Nobody /va /f', 1, 'does not exist'],
    ['reg delete HKLM\\Software /v Nothing /f', 1, 'The value Nothing was not found'],
    ['reg delete HKLM\\Software /v A /v B', 1, 'Invalid argument: /v'],
    ['reg delete HKLM\\Software /v A /d 1', 1, 'Invalid argument: /d'],
    ['reg query HKLM\\Software /v Nothing /s', 1, 'Matches found: 0'],
    ['reg add HKLM\\System\\CurrentControlSet\\Services\\ClusSvc /v Start /d 4', 0, 'has no effect'],
    ['reg query', 1, 'Specify a key'],
    ['reg query HKCU\\Software', 1, 'Only keys under HKLM'],
    ['reg query HKLM\\Software\\Nobody', 1, 'does not exist'],
    ['reg query HKLM\\Software /v Nothing', 1, 'The value Nothing was not found'],
    ['reg query HKLM\\Software /f', 1, 'Invalid argument: /f'],
    ['reg query HKLM\\Software /v', 1, 'Invalid argument: /v'],
    [add, 1, 'Specify a key'],
    [`${add} /v Port /t REG_LINK`, 1, 'not a supported value type'],
    [`${add} /v Port /s`, 1, 'Invalid argument: /s'],
    [`${add} /v Port word`, 1, 'Invalid argument: word'],
    [`${add} /v Port /t REG_DWORD /d high`, 87, 'not a valid number'],
    [`${add} /v Port /t REG_DWORD /d 4294967296`, 87, 'not a valid number'],
    ['reg add HKLM\\Software /v Port', 0, 'completed successfully'],
    ['reg add HKLM\\Elsewhere\\App /v Port', 161, 'is not a valid subkey'],
    ['reg add HKLM\\Software\\\\App /v Port', 161, 'is not a valid subkey'],
    ['reg add HKLM /v Port', 161, 'is not a valid subkey'],
  ])('%s → %i', (line, code, part) => {
    const typed = typeLine(clusterRun(), line);
    expect(typed.exitCode).toBe(code);
    expect(typed.text).toContain(part);
  });
});

describe('cluster resource: checkpoints (C-4, R-59)', () => {
  test('are listed for one resource, or for all', () => {
    const run = clusterRun();
    typeLine(run, `${add} /v Port /d 8080`);
    const added = typeLine(run, 'cluster res "IP (EVS1)" /addcheckpoints:software\\vendor\\app,System');
    expect(added.exitCode).toBe(0);
    expect(added.commands).toHaveLength(2);
    const rows = [
      '',
      'Resource             Checkpoint',
      '-------------------- ----------------------------------------',
      'IP (EVS1)            Software\\Vendor\\App',
      'IP (EVS1)            SYSTEM',
    ];
    const one = "Listing registry checkpoints for resource 'IP (EVS1)':";
    expect(typeLine(run, 'cluster res "ip (evs1)" /check').text).toBe([one, ...rows].join('\n'));
    const all = 'Listing registry checkpoints for all resources:';
    expect(typeLine(run, 'cluster res /checkpoints').text).toBe([all, ...rows].join('\n'));
    typeLine(run, 'cluster res "IP (EVS1)" /removecheck:System');
    expect(typeLine(run, 'cluster res "IP (EVS1)" /check').text).toBe([one, ...rows.slice(0, -1)].join('\n'));
  });

  test('are not added if any key in the list is rejected', () => {
    const run = clusterRun();
    expect(typeLine(run, 'cluster res "IP (EVS1)" /addcheck:System,Nobody').exitCode).toBe(2);
    expect(typeLine(run, 'cluster res "IP (EVS1)" /check').text).not.toContain('SYSTEM');
  });

  it.each([
    ['/addcheck:Software\\Nobody', 2],
    ['/addcheck:\\System', 161],
    ['/addcheck:HKLM\\System', 2],
    ['/addcheck:', 87],
    ['/removecheck:System', 2],
    ['/check:x', 87],
  ])('%s → %i', (option, code) => {
    expect(typeLine(clusterRun(), `cluster res "IP (EVS1)" ${option}`).exitCode).toBe(code);
  });
});
