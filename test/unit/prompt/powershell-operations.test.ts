import { expect, test } from 'vitest';
import { findLatestValidation, getUpdateStatus } from '#domain/selectors';
import type { ScenarioStep } from '#scenarios';
import { installedConsoles } from '../../../src/consoles/shared/installed-consoles.ts';
import { openPowerShell } from './powershell-support.ts';

const INSTALL = 'wusa C:\\Updates\\KB5099001.msu /quiet';
const storageLoss: ScenarioStep = { fault: { kind: 'hba', node: 'B' } };
const settle: ScenarioStep = { wait: '10m' };

test.each<[string, ScenarioStep, string]>([
  ['The configuration passed.', settle, 'passed'],
  ['ERROR: Disk 2 is not visible to B', storageLoss, 'failed'],
  [
    'Only one network connects A and B',
    { fault: { kind: 'nic', node: 'B', network: 'private' } },
    'warnings',
  ],
  ['ERROR: A cannot reach B on UDP port 3343', { fault: { kind: 'firewall', blocks: [3343] } }, 'failed'],
  ['has no witness', { run: 'Set-ClusterQuorum -NoWitness' }, 'warnings'],
  ['B is missing KB5099001', { run: INSTALL }, 'warnings'],
])('Test-Cluster and its report say: %s (WS-57, WS-58, WS-59, WS-85)', (finding, step, outcome) => {
  const { type, world } = openPowerShell(step, settle);
  const output = type('Test-Cluster');
  expect(output).toContain(finding);
  expect(type(`type ${output.split(' ').at(-1)}`)).toContain(finding);
  expect(findLatestValidation(world())).toMatchObject({ outcome, isComplete: true });
});

test('a validation that skips the failing category is incomplete', () => {
  const { type, world } = openPowerShell(storageLoss);
  expect(type('Test-Cluster -Ignore Storage')).toContain('skipped');
  expect(findLatestValidation(world())).toMatchObject({ outcome: 'passed', isComplete: false });
});

test('a validation produces no report if a node fails during it', () => {
  const { world } = openPowerShell({ run: 'Test-Cluster' }, { fault: { kind: 'power', node: 'B' } }, settle);
  expect(findLatestValidation(world())).toBeUndefined();
});

test('an update takes effect at the restart, and the node stays paused (WS-56)', () => {
  const { type, runStep, world } = openPowerShell();
  expect(type('Suspend-ClusterNode -Drain -Wait', `${INSTALL} /norestart`, 'systeminfo')).toContain(
    '(restart required)',
  );
  type('shutdown /r');
  runStep(settle);
  expect(getUpdateStatus(world(), 'A')).toBe('installed');
  expect(type('(Get-ClusterNode A).State', INSTALL)).toMatch(/^Paused\n.*already installed/);
});

test.each<[string, readonly ScenarioStep[]]>([
  ['error 5. Access', [{ fault: { kind: 'witness' } }]],
  ['error 53.', [{ fault: { kind: 'power', node: 'DC' } }]],
  [
    'access key',
    [
      { run: 'Set-ClusterQuorum -CloudWitness -AccountName corpwitness -AccessKey Key-One' },
      { fault: { kind: 'witnessKey' } },
    ],
  ],
])('starting a failed witness reports: %s (WS-32, WS-33)', (cause, steps) => {
  const { type } = openPowerShell(...steps, settle);
  expect(type('Get-ClusterResource *Witness | Start-ClusterResource')).toContain(cause);
  expect(type('Start-ClusterGroup "Cluster Group"')).toContain(cause);
});

test.each(['Move-ClusterGroup FS1 B', 'Suspend-ClusterNode -Drain -Wait'])(
  '%s names the resource that failed on the target',
  (line) => {
    expect(openPowerShell(storageLoss).type(line)).toContain("'Disk (FS1)' failed on B");
  },
);

test('Stop-Cluster asks first, and Start-Cluster brings the roles back (WS-45)', () => {
  const { type } = openPowerShell();
  expect(type('Stop-Cluster; (Get-Cluster).Name', 'n')).toMatch(/CLUSTER$/);
  expect(type('Stop-Cluster; Get-Cluster', 'y')).toContain('not running');
  expect(type('Start-ClusterNode -PreventQuorum')).toMatch(/WARNING: A is waiting.*Joining/s);
  expect(type('Start-Cluster B; (Get-ClusterGroup FS1).State')).toMatch(/Online$/);
});

test('an isolated node cannot be managed remotely, and forcing it is an unsafe act (WS-81)', () => {
  const faults = ['public', 'private'].map(
    (network): ScenarioStep => ({ fault: { kind: 'nic', node: 'B', network } }),
  );
  const { type, typeOn, world } = openPowerShell(...faults, settle);
  expect(type('Stop-ClusterNode B')).toContain('B cannot be reached from A');
  expect(typeOn('B', 'Get-ClusterNode')).toContain('waiting');
  typeOn('B', 'Start-ClusterNode -ForceQuorum');
  expect(world().goal.unsafeActs).toMatchObject([{ rule: 'splitBrain', subject: 'B' }]);
});

test('the witness share is visible from a node', () => {
  expect(openPowerShell().type('net view \\\\DC', 'dir \\\\DC\\witness')).toMatch(
    /^witness$.*Directory of \\\\DC\\witness/ms,
  );
});

test('neither a level nor a fault adds a console to Server Core', () => {
  expect(installedConsoles(['services'], openPowerShell(storageLoss).world(), 'A')).toEqual(['powershell']);
});

test('a script patches another node, and waits in simulated time (WS-56)', () => {
  const script = `$node = Suspend-ClusterNode B -Drain -Wait
    Invoke-Command $node { Add-WindowsPackage -Online -PackagePath C:\\Updates\\KB5099001.cab -NoRestart }
    Restart-Computer $node -Wait -Force
    while ($node.State -ne 'Paused') { Start-Sleep 5 }
    ($node | Resume-ClusterNode).State; (Get-HotFix -ComputerName B).HotFixID`;
  expect(openPowerShell().type(script)).toMatch(/\nUp\nKB5099001$/);
});

test.each([
  ['Stop-ClusterNode B -WhatIf; (Get-ClusterNode B).State', /^What if: .*\nUp$/],
  ['(Stop-ClusterGroup FS1).State', /^Offline$/],
  ['Invoke-Command B { Stop-Service ClusSvc }; (Get-Service ClusSvc -ComputerName B).Status', /^Stopped$/],
  [
    'Remove-ClusterNode B -Force; (Get-ClusterNode).Count; Add-ClusterNode B; (Get-ClusterNode B).State',
    /1\nUp$/,
  ],
  [
    'Remove-Cluster -Force; New-Cluster C2 -Node A, B -StaticAddress 10.1.0.77 -NoStorage; (Get-ClusterAvailableDisk | Add-ClusterDisk).State',
    /Online\nOnline$/,
  ],
  ["Set-ClusterOwnerNode -Owners A -Resource 'Disk (FS1)'; Move-ClusterGroup FS1 B", /Move-ClusterGroup : /],
  ['Test-Path \\\\DC\\witness, C:\\missing', /^True\nFalse$/],
  ["Set-Content C:\\a.ps1 '1 + 1'; C:/a.ps1", /^2$/],
  ["Set-Content C:\\a.ps1 'param($x) $x * 2; exit 3'; C:\\a.ps1 -x 2; $LASTEXITCODE", /^4\n3$/],
])('%s works', (line, output) => {
  expect(openPowerShell().type(line)).toMatch(output);
});

test('the event log and the cluster log name a quarantine (WS-49)', () => {
  const crash: ScenarioStep = { fault: { kind: 'serviceCrash', node: 'B' } };
  const { type } = openPowerShell(crash, settle, crash, settle, crash, settle);
  expect(type("(Get-WinEvent -FilterHashtable @{ LogName = 'System'; Id = 1672 }).Message")).toMatch(
    /^B .*quarantined/,
  );
  expect(type('Get-ClusterLog A | Select-String quarantined')).toContain('B is quarantined');
});

test('the network cmdlets show a lost link', () => {
  const { type } = openPowerShell({ fault: { kind: 'nic', node: 'B', network: 'private' } }, settle);
  expect(type('(Get-NetAdapter private -CimSession B).Status')).toBe('Disconnected');
  expect(type('(Get-ClusterNetworkInterface -Node B -Network private).State')).toBe('Unreachable');
  expect(type('Test-Connection B, Z -Quiet')).toBe('True\nFalse');
});

test('a script waits for wusa only through a pipe, and installs remotely only with DISM', () => {
  const { type, world } = openPowerShell();
  expect(type(`${INSTALL} /norestart; Restart-Computer -Force`)).toContain('does not wait for wusa');
  const refusal = type(`Invoke-Command B { ${INSTALL} /norestart }`);
  expect([getUpdateStatus(world(), 'A'), getUpdateStatus(world(), 'B')]).toEqual(['missing', 'missing']);
  const remedy = /Add-WindowsPackage.*-NoRestart/.exec(refusal)?.[0] ?? '';
  expect(type(remedy.replace('.cab', '.msu'))).toContain('Use C:\\Updates\\KB5099001.cab');
  expect(type(`(Invoke-Command B { ${remedy} }).RestartNeeded`)).toMatch(/True$/);
  expect(type(`${INSTALL} /norestart | Out-Null; 'done'`)).toMatch(/done$/);
  for (const node of ['A', 'B']) expect(getUpdateStatus(world(), node)).toBe('pendingRestart');
});

test('only an ordered hash table keeps its order', () => {
  const { type } = openPowerShell();
  expect(type("@{ a = 1; b = 2 }.Keys -join ''")).toBe('ba');
  expect(type("([ordered]@{ a = 1; b = 2 }).Values -join ''")).toBe('12');
  expect(type("([pscustomobject]@{ a = 1; b = 2 } | Format-List | Out-String) -match '(?s)a.*b'")).toBe(
    'True',
  );
});

test('a deleted user is found and restored from the Recycle Bin', () => {
  const { type } = openPowerShell({ createAccount: 'helper' });
  type('dsrm "CN=helper,CN=Users,DC=corp,DC=example" -noprompt');
  const find = (filter: string) => type(`Get-ADObject -Filter '${filter}' -IncludeDeletedObjects`);
  expect(find('isDeleted -eq $true')).toMatch(/helper.*user/s);
  expect(find('isDeleted -eq $true -and ObjectClass -eq "computer"')).toBe('');
  type("Get-ADObject -Filter 'isDeleted -eq $true' -IncludeDeletedObjects | Restore-ADObject");
  expect(find('isDeleted -eq $true')).toBe('');
  expect(type('dsquery user -name helper')).toContain('CN=helper');
  expect(type('dsquery user -disabled')).not.toContain('CN=helper');
});

test('a deleted computer is restored although a deleted user has its name', () => {
  const { type } = openPowerShell({ createAccount: 'apps' });
  const computer = '"CN=apps,CN=Computers,DC=corp,DC=example"';
  type(
    `dsadd computer ${computer}`,
    `dsrm ${computer} -noprompt`,
    'dsrm "CN=apps,CN=Users,DC=corp,DC=example" -noprompt',
  );
  const deleted = "Get-ADObject -Filter 'isDeleted -eq $true' -IncludeDeletedObjects";
  expect(type(`(${deleted}).ObjectClass`)).toBe('computer\nuser');
  type(`${deleted} | ? ObjectClass -eq computer | Restore-ADObject`);
  expect(type(`(${deleted}).ObjectClass`)).toBe('user');
});
