import { expect, test } from 'vitest';
import { openPowerShell } from './powershell-support.ts';

const DISK = "'Disk (FS1)'";
const IP = "Get-ClusterResource 'IP (FS1)'";
const ELAPSED = '((Get-Date) - $start).TotalSeconds';

test.each<[string, string | RegExp]>([
  ['(Get-ClusterNode | ft Name | Out-String).Trim()', 'Name\n----\nA\nB'],
  ['Get-ClusterNode | ft Name | Out-File n.txt; (cat n.txt) -contains "B"', 'True'],
  [
    `${IP} | Set-ClusterParameter Address 10.1.0.177; (${IP} | Get-ClusterParameter Address).Value`,
    /\n10.1.0.177$/,
  ],
  [
    `$p = ${IP} | Get-ClusterParameter; ($p | ? Name -eq Address).Value = '10.1.0.178'; $p | Set-ClusterParameter
    (${IP} | Get-ClusterParameter Address).Value`,
    /\n10.1.0.178$/,
  ],
  [
    `${IP} | Get-ClusterParameter Address | Set-ClusterParameter -Value 10.1.0.179; (${IP} | Get-ClusterParameter Address).Value`,
    /\n10.1.0.179$/,
  ],
  [
    `Remove-ClusterGroup FS1 -RemoveResources -Force; (Start-ClusterResource ${DISK}).State
    Remove-ClusterResource ${DISK} -Force; @(Get-ClusterResource *FS1*).Count`,
    'Online\n0',
  ],
  [
    '77, 78 | % { (Add-ClusterGenericServiceRole -ServiceName W32Time -StaticAddress "10.1.0.$_").Name } | select -First 1',
    'CLUSTERGenSvc',
  ],
  [
    `(Add-ClusterGenericScriptRole -ScriptFilePath C:\\a.vbs -StaticAddress 10.1.0.77).Name
    (Add-ClusterGenericScriptRole -ScriptFilePath C:\\b.vbs -StaticAddress 10.1.0.78).Name`,
    'CLUSTEGenScript\nCLUSTGenScript1',
  ],
  [
    `(Get-Cluster | Add-ClusterCheckpoint 'Cluster Name' -RegistryCheckpoint Software).Name
    Get-Cluster | Remove-ClusterCheckpoint 'Cluster Name' -Force; @(Get-ClusterCheckpoint).Count`,
    'SOFTWARE\n0',
  ],
  [`Suspend-ClusterResource ${DISK}`, /Online\(Maintenance\)/],
  [`(Suspend-ClusterResource ${DISK}).State -eq 'Online'`, 'True'],
  [`$null = Stop-ClusterGroup FS1; Set-ClusterResourceDependency 'IP (FS1)' '[Disk (FS1)]'`, ''],
  [`$start = Get-Date; (Move-ClusterGroup FS1 B -Wait 0).State; ${ELAPSED}`, 'Pending\n0'],
  [`$start = Get-Date; (Move-ClusterGroup FS1 B -Wait 1).State; ${ELAPSED}`, 'Pending\n1'],
  ['(Move-ClusterGroup FS1 B -Wait 600).State', 'Online'],
  [
    `Get-ClusterGroup FS1, 'Cluster Group' | Move-ClusterGroup -Node B | % { @(Get-ClusterNode B | Get-ClusterGroup).Count }`,
    '1\n2',
  ],
  [`$start = Get-Date; icm A, B { sleep 60; sleep 30 }; ${ELAPSED}`, '90'],
  ["icm A, B { if ($env:COMPUTERNAME -eq 'A') { sleep 5 }; $env:COMPUTERNAME } | % { sleep 1; $_ }", 'B\nA'],
  ['icm A, B { sleep 1; throw $env:COMPUTERNAME }', 'Invoke-Command : A\nInvoke-Command : B'],
])('%s', (line, expected) => {
  const output = openPowerShell().type(line);
  if (typeof expected === 'string') expect(output).toBe(expected);
  else expect(output).toMatch(expected);
});

test('Start-Cluster waits for quorum unless -Wait limits it', () => {
  const start = (option: string) => {
    const { type, runStep } = openPowerShell();
    type('$null = Set-ClusterQuorum -NoWitness; (Get-ClusterNode A).NodeWeight = 0; Stop-Cluster -Force');
    runStep({ fault: { kind: 'power', node: 'B' } });
    return type(`$start = Get-Date; $null = Start-Cluster ${option}; [int](${ELAPSED} / 3600)`);
  };
  expect(start('')).toMatch(/A is waiting to join.*\n24$/s);
  expect(start('-Wait 60')).toMatch(/\n0$/);
});

const lostNode = () => openPowerShell({ fault: { kind: 'power', node: 'B' } }, { wait: '5m' });

test.each([
  "$events | ? Message -like '*was removed from the active*'",
  "$events | ? { $_.Message -notmatch 'failover cluster membership' }",
  "$events | ? { $_.Message.Contains('was removed') }",
  "$events.Message | Select-String 'was removed'",
  '$events | findstr /c:"was removed"',
  "try { icm A { Get-WinEvent System | ? Message -match removed } } catch { 'hidden' }",
])('%s says that event messages are paraphrased', (line) => {
  expect(lostNode().type('$events = Get-WinEvent System', line)).toContain('paraphrased');
});

test('event messages can be searched for a name, and other text for anything', () => {
  const line = `$events = Get-WinEvent System; ($events | ? Message -match '\\bB\\b').Id -contains 1135
    (Get-ClusterGroup | ? Name -like '*storage').Name`;
  expect(lostNode().type(line)).toBe('True\nAvailable Storage');
});
