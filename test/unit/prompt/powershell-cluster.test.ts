import { expect, test } from 'vitest';
import type { Command } from '#domain';
import { defineClusterSubject } from '../../../src/domain/cluster/subject.ts';
import { isAvailableIn } from '../../../src/domain/core/generation.ts';
import { commandSpecs } from '../../../src/domain/engine/command-specs.ts';
import { failoverSubject } from '../../../src/domain/failover/subject.ts';
import { openPowerShell } from './powershell-support.ts';
import { commandsForLine } from './support.ts';

const DISK = "'Disk (FS1)'";
const NAME = "'Name (FS1)'";
const ADD_IP = "$ip = Add-ClusterResource IP2 FS1 'IP Address'";
const ADD_KEY = `reg add HKLM\\Software\\Lab /v X /d 1 > $null; $null = Add-ClusterCheckpoint ${NAME} -Reg Software\\Lab`;

/** A line whose first action submits the command. The engine need not accept it. */
const lines: Partial<Record<Command['type'], string>> = {
  addFileServerRole: `Add-ClusterFileServerRole FS2 -Storage ${DISK} -StaticAddress 10.1.0.77`,
  addNode: 'Add-ClusterNode B',
  addRegistryCheckpoint: `Add-ClusterCheckpoint ${NAME} -RegistryCheckpoint Software`,
  changeResourceGroup: `Move-ClusterResource ${DISK} 'Available Storage'`,
  cleanUpNode: 'Clear-ClusterNode B -Force',
  configureApplication: 'Add-ClusterGenericServiceRole APP -ServiceName W32Time -StaticAddress 10.1.0.77',
  createFailoverCluster: 'New-Cluster C2 -StaticAddress 10.1.0.77',
  createGroup: 'Add-ClusterGroup G',
  createResource: ADD_IP,
  createResourceType: 'Add-ClusterResourceType T t.dll',
  deleteGroup: 'Remove-ClusterGroup FS1 -Force',
  deleteResource: `Remove-ClusterResource ${DISK} -Force`,
  deleteResourceType: "Remove-ClusterResourceType 'IP Address'",
  drainNode: 'Suspend-ClusterNode -Drain',
  evictNode: 'Remove-ClusterNode B -Force',
  failResource: `Test-ClusterResourceFailure ${DISK}`,
  installUpdate: 'wusa C:\\Updates\\KB5099001.msu /quiet',
  moveGroup: 'Move-ClusterGroup FS1',
  offlineGroup: 'Stop-ClusterGroup FS1',
  offlineResource: `Stop-ClusterResource ${DISK}`,
  onlineGroup: 'Start-ClusterGroup FS1',
  onlineResource: `Start-ClusterResource ${DISK}`,
  pauseNode: 'Suspend-ClusterNode',
  removeRegistryCheckpoint: `Remove-ClusterCheckpoint ${NAME} -CheckpointName Software -Force`,
  renameCluster: "(Get-Cluster).Name = 'C2'",
  renameGroup: "(Get-ClusterGroup FS1).Name = 'G'",
  renameResource: `(Get-ClusterResource ${DISK}).Name = 'D'`,
  resumeClusterNode: 'Resume-ClusterNode',
  setGroupProperties: '(Get-ClusterGroup FS1).AutoFailbackType = 1',
  setMembershipSettings: '(Get-Cluster).QuarantineThreshold = 5',
  setNetworkProperties: "(Get-ClusterNetwork private).Role = 'None'",
  setNodeWeight: '(Get-ClusterNode A).NodeWeight = 0',
  setResourceProperties: `Suspend-ClusterResource ${DISK}`,
  setResourceTypeProperties: "(Get-ClusterResourceType 'IP Address').IsAlivePollInterval = 1000",
  setWitness: 'Set-ClusterQuorum -NoWitness',
  startClusterNode: 'Start-ClusterNode',
  stopCluster: 'Stop-Cluster -Force',
  stopClusterNode: 'Stop-ClusterNode',
  storeProperties: 'Get-ClusterGroup FS1 | Set-ClusterParameter Contact Lee -Create',
  validateCluster: 'Test-Cluster',
};

/** The commands that have no FailoverClusters cmdlet, by reason. */
const exemptions: Readonly<Record<string, readonly Command['type'][]>> = {
  'Active Directory and DNS have their own tools': [
    'addDnsRecord',
    'deleteDnsRecord',
    'deleteWinsMapping',
    'allowObjectCreation',
    'changeComputerObject',
    'changePrincipalName',
    'createComputerObject',
  ],
  'A Windows program does this, outside the cluster': [
    'setRegistryValue',
    'deleteRegistryValue',
    'stopResourceService',
    'stopVolumeCheck',
  ],
  'It uses NTBackup or a recovery tool of Windows Server 2003': [
    'backUpNode',
    'cancelBackup',
    'writeRecoveryFloppy',
    'recreateRecoveryFloppy',
    'restoreNode',
    'restoreSystemState',
    'replaceClusterDatabase',
    'replaceDiskResource',
  ],
  'The Cluster service runs as Local System': ['changeServicePassword', 'setServicePassword'],
  'The cmdlet submits the command for current clusters instead': [
    'resumeNode',
    'startClusterService',
    'stopClusterService',
  ],
  'Current clusters order their networks by metric, which is not simulated': ['setNetworkPriority'],
  'Only a level can issue it': ['scriptResource'],
};

const clusterCommands = Object.keys({
  ...defineClusterSubject({} as never).commands,
  ...failoverSubject.commands,
}) as Command['type'][];

test.each(clusterCommands.filter((type) => isAvailableIn({ generation: 'current' }, commandSpecs[type])))(
  'the engine command %s has a cmdlet or a reason why not',
  (type) => {
    const isExempt = Object.values(exemptions).flat().includes(type);
    expect(isExempt).toBe(lines[type] === undefined);
    if (isExempt) return;
    // Only a node that is down is evicted without being stopped first.
    const stop = { evictNode: 'Stop-ClusterNode B', deleteResource: 'Stop-ClusterGroup FS1' }[type as string];
    const steps = stop ? [{ run: stop }, { wait: '5m' }] : [];
    const commands = commandsForLine(openPowerShell(...steps).world(), lines[type] ?? '', 'A');
    expect(commands?.map((command) => command.type)).toEqual([type]);
  },
);

test.each([
  [
    `(Stop-ClusterResource ${NAME}).State; (Start-ClusterResource ${NAME}).State; (Get-ClusterGroup FS1).State`,
    'Offline\nOnline\nPartialOnline',
  ],
  ['$g = Add-ClusterGroup G -Cluster B; "$($g.OwnerNode) $($g.GroupType) $($g.State)"', 'B Unknown Offline'],
  [
    '$null = Add-ClusterGroup G, H; Get-ClusterGroup ? | Remove-ClusterGroup -Force; @(Get-ClusterGroup ?).Count',
    '0',
  ],
  [
    `Remove-ClusterGroup FS1 -RemoveResources -Force; (Get-ClusterResource *FS1*).OwnerGroup.Name
     (Add-ClusterFileServerRole FS1 -Storage ${DISK} -StaticAddress 10.1.0.77).State`,
    'Available Storage\nOnline',
  ],
  [
    `${ADD_IP}; $ip | Set-ClusterParameter @{ Address = '10.1.0.77'; SubnetMask = '255.255.255.0'; Network = 'public' }
     ($ip | Start-ClusterResource).State; ($ip | Get-ClusterParameter Address).Value`,
    'Online\n10.1.0.77',
  ],
  [
    `${ADD_IP}; $null = Add-ClusterGroup G; ($ip | Move-ClusterResource -Group G).OwnerGroup.Name
     $ip | Remove-ClusterResource -Force; @(Get-ClusterGroup G | Get-ClusterResource).Count`,
    'G\n0',
  ],
  [
    `${ADD_IP}; function show { "<$(($ip | Get-ClusterResourceDependency).DependencyExpression)>" }
     $null = Set-ClusterResourceDependency IP2 '([Disk (FS1)]) and [ip (fs1)]'; show
     $null = Remove-ClusterResourceDependency IP2 ${DISK}; show
     $null = $ip | Set-ClusterResourceDependency -Dependency ''; show
     $null = $ip | Add-ClusterResourceDependency -Provider ${DISK}; show`,
    '<([Disk (FS1)]) and ([IP (FS1)])>\n<([IP (FS1)])>\n<>\n<([Disk (FS1)])>',
  ],
  [
    `(Test-ClusterResourceFailure ${DISK}).State -ne 'Online'; sleep 120; (Get-ClusterGroup FS1).State`,
    'True\nOnline',
  ],
  [
    `(Suspend-ClusterResource ${DISK}).MaintenanceMode; (Resume-ClusterResource ${DISK}).MaintenanceMode`,
    'True\nFalse',
  ],
  [
    `$n = Get-ClusterResource ${NAME}; function show { ($n | Get-ClusterParameter HostRecordTTL).Value }
     show; Set-ClusterParameter -InputObject $n -Name hostrecordttl -Value 120 -wa Ignore; show`,
    '1200\n120',
  ],
  [
    `$g = Get-ClusterGroup FS1; $g | Set-ClusterParameter Floor 3 -Create; $g | Get-ClusterParameter
     $g | Set-ClusterParameter Floor -Delete; @($g | Get-ClusterParameter).Count`,
    'Object Name  Value Type\n------ ----  ----- ----\nFS1    Floor     3 UInt32\n0',
  ],
  ['(Get-ClusterResource *Witness | Get-ClusterParameter SharePath).Value', '\\\\DC\\witness'],
  [
    '(Add-ClusterResourceType Lab lab.dll).DllName; Remove-ClusterResourceType Lab; @(Get-ClusterResourceType Lab*).Count',
    'lab.dll\n0',
  ],
  [
    '(Get-ClusterResourceType File* | Get-ClusterResource).ResourceType.Name',
    'File Server\nFile Share Witness',
  ],
  [
    `${ADD_KEY}; (Get-ClusterCheckpoint).Name; Get-ClusterCheckpoint | Remove-ClusterCheckpoint -Force; @(Get-ClusterCheckpoint).Count`,
    'Software\\Lab\n0',
  ],
  [
    '$g = Get-ClusterGroup FS1; $copy = Get-ClusterGroup FS1; $g.Name = \'Files\'; "$g"; ($copy | Stop-ClusterGroup).Name',
    'Files\nFiles',
  ],
  [
    '$g = Get-ClusterGroup FS1; $g.FailbackWindowStart = 1; $g.AutoFailbackType = 1; $g.FailbackWindowEnd = 4; $g.FailbackWindowStart, $g.FailbackWindowEnd',
    '1\n4',
  ],
  ["$g = Get-ClusterGroup FS1; $g.AntiAffinityClassNames = 'x', 'y'; $g.AntiAffinityClassNames", 'x\ny'],
  [
    `$r = Get-ClusterResource ${DISK}; $r.RestartThreshold = 5; $r.SeparateMonitor = $true; $r.RestartThreshold, $r.SeparateMonitor`,
    '5\nTrue',
  ],
  [
    "$n = Get-ClusterNetwork private; $n.Role = 'None'; $n.Role; $n.Role = 3; $n.Role",
    'None\nClusterAndClient',
  ],
  ["(Get-ClusterNode B).Description = 'Rack 2'; (Get-ClusterNode B).Description", 'Rack 2'],
  [
    `Remove-ClusterGroup FS1 -RemoveResources -Force
     $g = Add-ClusterGenericServiceRole APP -ServiceName W32Time -Storage ${DISK} -StaticAddress 10.1.0.77
     "$($g.GroupType) $($g.State)"; (Get-ClusterResourceDependency W32Time).DependencyExpression`,
    'GenericService Online\n([APP]) and ([Disk (FS1)])',
  ],
  [
    '(Add-ClusterGenericApplicationRole APP -CommandLine C:\\Apps\\orders.exe -StaticAddress 10.1.0.77).GroupType',
    'GenericApplication',
  ],
  [
    '(Add-ClusterGenericScriptRole APP -ScriptFilePath C:\\a.vbs -StaticAddress 10.1.0.77).GroupType',
    'GenericScript',
  ],
])('%s prints its result', (line, output) => {
  expect(openPowerShell().type(line)).toBe(output);
});

test.each([
  ['Remove-ClusterGroup FS1 -Force', 145],
  [`$null = Stop-ClusterGroup FS1; Remove-ClusterResource ${DISK} -Force`, 5001],
])('%s is rejected with error %i', (line, code) => {
  expect(openPowerShell().runStep({ run: line })).toContain(String(code));
});

test.each([
  ["Remove-ClusterGroup 'Cluster Group' -RemoveResources -Force", /Remove-ClusterGroup : /],
  [`Set-ClusterResourceDependency ${NAME} '[a] or [b]'`, /not simulated/],
  [`Set-ClusterResourceDependency ${NAME} '[a] [b]'`, /not a valid dependency expression/],
  [`Get-ClusterResource ${NAME} | Set-ClusterParameter HostRecordTL 1`, /no parameter named 'HostRecordTL'/],
  [`Get-ClusterResource ${NAME} | Set-ClusterParameter HostRecordTTL soon`, /not an integer/],
  ["Get-ClusterResource 'IP (FS1)' | Get-ClusterParameter EnableDhcp", /not simulated/],
  ["Add-ClusterResource R FS1 'File Server'", /not simulated/],
  ["Add-ClusterResource R FS1 'Print Spooler'", /not found/],
  [`(Get-ClusterResource ${DISK}).RestartAction = 3`, /not a valid value/],
  ["(Get-ClusterNetwork private).Role = 'Other'", /not a valid value/],
  ["(Get-ClusterNode A).Name = 'Z'", /read-only/],
  [
    `Add-ClusterGenericServiceRole APP -ServiceName W32Time -Storage ${DISK} -StaticAddress 10.1.0.77`,
    /Available Storage/,
  ],
])('%s fails without changing the cluster', (line, message) => {
  const { type, world } = openPowerShell();
  const before = world();
  expect(type(line)).toMatch(message);
  expect(world().entities).toEqual(before.entities);
  expect(world().cluster).toEqual(before.cluster);
});

test.each([
  ['', '0'],
  ['-NoStorage', '1'],
])('Add-ClusterNode %s leaves %s disks to be added', (option, count) => {
  const line = `Remove-ClusterGroup FS1 -RemoveResources -Force; Remove-ClusterResource ${DISK} -Force
    Remove-ClusterNode B -Force; Add-ClusterNode B ${option}; [math]::Min(1, @(Get-ClusterAvailableDisk).Count)`;
  expect(openPowerShell().type(line)).toBe(count);
});

test('Select-Object -First stops a cluster cmdlet before its next object', () => {
  const line = `$null = Get-ClusterGroup FS1, 'Cluster Group' | Move-ClusterGroup -Node B | select -First 1
    (Get-ClusterNode B | Get-ClusterGroup).Name`;
  expect(openPowerShell().type(line)).toBe('FS1');
});

test('a parameter that has no effect says so', () => {
  const line = `Get-ClusterResource ${NAME} | Set-ClusterParameter HostRecordTTL 120`;
  expect(openPowerShell().type(line)).toMatch(/^WARNING: .*HostRecordTTL/);
});

test('Clear-ClusterNode lets a node that was evicted while it was down join again', () => {
  const { type } = openPowerShell(
    { shutdown: 'B' },
    { wait: '5m' },
    { run: 'Remove-ClusterNode B -Force' },
    { powerOn: 'B' },
    { wait: '10m' },
  );
  expect(type('Add-ClusterNode B')).toMatch(/^Add-ClusterNode : /);
  expect(type('Clear-ClusterNode B -Force; Add-ClusterNode B; (Get-ClusterNode B).State')).toBe('Up');
});
