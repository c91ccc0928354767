import { describe, expect, it, test } from 'vitest';
import type { Command } from '#domain';
import { commandSpecs, parseCommand } from '#domain';
import { minutes } from '#kernel';
import { type CommandLineCases, evsIp, promptOnlyCases } from './prompt-only-lines.ts';
import { clusterRun, commandsForLine } from './support.ts';

/** Command lines paired with the commands that the equivalent menu actions send. */
const lines: CommandLineCases = [
  // nodes (C-2)
  ['cluster node NODE2 /pause', { type: 'pauseNode', node: 'NODE2' }],
  ['CLUSTER.EXE NODE node2 /PAUSE', { type: 'pauseNode', node: 'NODE2' }],
  ['cluster . node "NODE2" -pause', { type: 'pauseNode', node: 'NODE2' }],
  ['cluster /cluster:MAILCLUS node node2 /resume', { type: 'resumeNode', node: 'NODE2' }],
  ['cluster mailclus node NODE2 /evict', { type: 'evictNode', node: 'NODE2', evenIfActive: true }],
  ['cluster node NODE2 /evict /wait', { type: 'evictNode', node: 'NODE2', evenIfActive: true }],
  ['cluster node NODE2 /start', { type: 'startClusterService', node: 'NODE2' }],
  ['cluster node NODE2 /stop /wait:30', { type: 'stopClusterService', node: 'NODE2' }],
  ['cluster node /stop', { type: 'stopClusterService', node: 'NODE1' }],
  // groups (C-3)
  [
    'cluster group "New one" /create',
    { type: 'createGroup', group: 'New one', description: '', preferredOwners: [], owner: 'NODE1' },
  ],
  ['cluster group EVS1 /delete', { type: 'deleteGroup', group: 'EVS1' }],
  ['cluster group evs1 /del', { type: 'deleteGroup', group: 'EVS1' }],
  ['cluster group EVS1 /rename:MAIL', { type: 'renameGroup', group: 'EVS1', name: 'MAIL' }],
  ['cluster group EVS1 /ren="MAIL 1"', { type: 'renameGroup', group: 'EVS1', name: 'MAIL 1' }],
  ['cluster group evs1 /moveto:node2', { type: 'moveGroup', group: 'EVS1', to: 'NODE2' }],
  ['cluster group "EVS1" /move /wait:60', { type: 'moveGroup', group: 'EVS1', to: '' }],
  ['cluster group EVS1 /online', { type: 'onlineGroup', group: 'EVS1' }],
  ['cluster group EVS1 /online:NODE1', { type: 'onlineGroup', group: 'EVS1' }],
  ['cluster group EVS1 /online:NODE2', { type: 'moveGroup', group: 'EVS1', to: 'NODE2' }],
  ['cluster group EVS1 /offline', { type: 'offlineGroup', group: 'EVS1' }],
  [
    'cluster group EVS1 /setowners:node2,node1',
    { type: 'setGroupProperties', group: 'EVS1', preferredOwners: ['NODE2', 'NODE1'] },
  ],
  [
    'cluster group EVS1 /prop Description="Mail of all"',
    { type: 'setGroupProperties', group: 'EVS1', description: 'Mail of all' },
  ],
  [
    'cluster group EVS1 /prop FailoverThreshold=2 failoverperiod=0x3',
    { type: 'setGroupProperties', group: 'EVS1', failoverThreshold: 2, failoverPeriodHours: 3 },
  ],
  [
    'cluster group EVS1 /prop FailoverPeriod=usedefault',
    { type: 'setGroupProperties', group: 'EVS1', failoverPeriodHours: 6 },
  ],
  [
    'cluster group EVS1 /prop AutoFailbackType=1',
    { type: 'setGroupProperties', group: 'EVS1', failback: { kind: 'immediate' } },
  ],
  [
    'cluster group EVS1 /prop AutoFailbackType=1:DWORD FailbackWindowStart=22 FailbackWindowEnd=4',
    { type: 'setGroupProperties', group: 'EVS1', failback: { kind: 'window', from: 22, to: 4 } },
  ],
  [
    'cluster group EVS1 /prop AutoFailbackType=0',
    { type: 'setGroupProperties', group: 'EVS1', failback: { kind: 'prevent' } },
  ],
  // resources (C-4)
  [
    'cluster res NN /create /group:evs1 /type:"network name" /adddep:"Disk S:"',
    {
      type: 'createResource',
      resource: 'NN',
      resourceType: 'Network Name',
      group: 'EVS1',
      description: '',
      separateMonitor: false,
      possibleOwners: [],
      dependsOn: ['Disk S:'],
      parameters: {},
      incomplete: true,
    },
  ],
  [`cluster res "${evsIp}" /delete`, { type: 'deleteResource', resource: evsIp, withDependents: false }],
  [
    `cluster resource "${evsIp}" /rename:"Address"`,
    { type: 'renameResource', resource: evsIp, name: 'Address' },
  ],
  [
    'cluster res "Disk S:" /moveto:"Cluster Group"',
    { type: 'changeResourceGroup', resource: 'Disk S:', group: 'Cluster Group' },
  ],
  [`cluster res "${evsIp}" /fail`, { type: 'failResource', resource: evsIp }],
  [
    'net stop MSExchangeIS',
    { type: 'stopResourceService', resource: 'Exchange Information Store Instance - (EVS1)' },
  ],
  [`cluster res "${evsIp.toLowerCase()}" /on`, { type: 'onlineResource', resource: evsIp }],
  [`cluster res "${evsIp}" /offline /wait`, { type: 'offlineResource', resource: evsIp }],
  [
    `cluster res "${evsIp}" /removeowner:NODE2`,
    { type: 'setResourceProperties', resource: evsIp, removeOwner: ['NODE2'] },
  ],
  [
    `cluster res "${evsIp}" /adddep:"Disk S:"`,
    { type: 'setResourceProperties', resource: evsIp, addDependency: ['Disk S:'] },
  ],
  [
    `cluster res "Name (EVS1)" /adddep:"Disk S:" /removedep:"${evsIp}"`,
    {
      type: 'setResourceProperties',
      resource: 'Name (EVS1)',
      addDependency: ['Disk S:'],
      removeDependency: [evsIp],
    },
  ],
  [
    `cluster res "${evsIp}" /prop RestartAction=1 RestartThreshold=0 RestartPeriod=600000:DWORD PendingTimeout=60000 SeparateMonitor=1`,
    {
      type: 'setResourceProperties',
      resource: evsIp,
      restartAction: 'restart',
      restartThreshold: 0,
      restartPeriodMs: 600_000,
      pendingTimeoutMs: 60_000,
      separateMonitor: true,
    },
  ],
  [
    `cluster res "${evsIp}" /prop LooksAlivePollInterval=7000 IsAlivePollInterval=-1 Description="x y":STR`,
    { type: 'setResourceProperties', resource: evsIp, looksAliveMs: 7_000, isAliveMs: 0, description: 'x y' },
  ],
  [
    `cluster res "${evsIp}" /priv Address=10.1.0.99 EnableNetBIOS=0`,
    {
      type: 'setResourceProperties',
      resource: evsIp,
      parameters: { address: '10.1.0.99', enableNetbios: false },
    },
  ],
  [
    `cluster res "${evsIp}" /priv SubnetMask=255.255.0.0 Network="Public"`,
    {
      type: 'setResourceProperties',
      resource: evsIp,
      parameters: { mask: '255.255.0.0', network: 'Public' },
    },
  ],
  [
    'cluster res "Name (EVS1)" /priv Name=EVS9 RequireDNS=1 RequireKerberos=1',
    {
      type: 'setResourceProperties',
      resource: 'Name (EVS1)',
      parameters: { networkName: 'EVS9', requireDns: true, requireKerberos: true },
    },
  ],
  [
    'cluster res "Disk S:" /priv Drive="S:"',
    { type: 'setResourceProperties', resource: 'Disk S:', parameters: { disk: 'S' } },
  ],
  [
    'cluster res "IP 2" /create /group:evs1 /type:"ip address" /priv Address=10.1.0.40 SubnetMask=255.255.0.0 Network=Public EnableNetBIOS=1',
    {
      type: 'createResource',
      resource: 'IP 2',
      description: '',
      resourceType: 'IP Address',
      group: 'EVS1',
      separateMonitor: false,
      possibleOwners: [],
      dependsOn: [],
      parameters: { address: '10.1.0.40', mask: '255.255.0.0', network: 'Public', enableNetbios: true },
    },
  ],
  [
    'cluster res App /create /group:EVS1 /type:"Generic Application" /separate /addowner:NODE1 /adddep:"disk s:" /prop Description=Tool',
    {
      type: 'createResource',
      resource: 'App',
      description: 'Tool',
      resourceType: 'Generic Application',
      group: 'EVS1',
      separateMonitor: true,
      possibleOwners: ['NODE1'],
      dependsOn: ['Disk S:'],
      parameters: {},
      incomplete: true,
    },
  ],
  [
    'cluster res App /create /group:EVS1 /type:"Generic Application" /addcheck:Software\\A,Software\\B /addcheck:C',
    {
      type: 'createResource',
      resource: 'App',
      description: '',
      resourceType: 'Generic Application',
      group: 'EVS1',
      separateMonitor: false,
      possibleOwners: [],
      dependsOn: [],
      parameters: {},
      incomplete: true,
      checkpoints: ['Software\\A', 'Software\\B', 'C'],
    },
  ],
  ...(
    [
      [
        'File Share',
        'ShareName=Public Path="S:\\Public" Remark="For all" MaxUsers=20',
        { shareName: 'Public', sharePath: 'S:\\Public', remark: 'For all', maxUsers: 20 },
      ],
      [
        'Generic Service',
        'ServiceName=Archive StartupParameters=-v UseNetworkName=0',
        { serviceName: 'Archive', startupParameters: '-v', useNetworkName: false },
      ],
    ] as const
  ).map(
    ([resourceType, priv, parameters]) =>
      [
        `cluster res App /create /group:EVS1 /type:"${resourceType}" /priv ${priv}`,
        {
          type: 'createResource',
          resource: 'App',
          description: '',
          resourceType,
          group: 'EVS1',
          separateMonitor: false,
          possibleOwners: [],
          dependsOn: [],
          parameters,
        },
      ] as const,
  ),
  [
    `cluster res "${evsIp}" /addcheckpoints:"Software\\Microsoft"`,
    { type: 'addRegistryCheckpoint', resource: evsIp, key: 'Software\\Microsoft' },
  ],
  // networks (C-6)
  [
    'cluster network private /prop Description="Heart beats" Role=1',
    { type: 'setNetworkProperties', network: 'Private', description: 'Heart beats', role: 'internal' },
  ],
  ['cluster network Private /prop Role=3', { type: 'setNetworkProperties', network: 'Private', role: 'all' }],
  ['cluster net public /prop Role=2', { type: 'setNetworkProperties', network: 'Public', role: 'client' }],
  [
    'cluster network Private /rename:Heartbeat',
    { type: 'setNetworkProperties', network: 'Private', name: 'Heartbeat' },
  ],
  // the cluster (C-1)
  [
    'cluster /cluster:NEW /create /ipaddr:10.1.0.50,255.255.0.0,Public /user:CORP\\clussvc /pass:Str0ng!pass /unattend',
    {
      type: 'createCluster',
      node: 'NODE1',
      cluster: 'NEW',
      domain: 'corp.example',
      address: '10.1.0.50',
      account: 'clussvc',
      password: 'Str0ng!pass',
      quorumDisk: '',
    },
  ],
  ['cluster /add:NODE2 /pass:x', { type: 'addNode', node: 'NODE2', password: 'x', from: 'NODE1' }],
  // Windows
  ['net start clussvc', { type: 'startClusterService', node: 'NODE1' }],
  ['net stop "Cluster Service"', { type: 'stopClusterService', node: 'NODE1' }],
  [
    'dnscmd DC1 /recorddelete corp.example EVS1 A /f',
    { type: 'deleteDnsRecord', node: 'NODE1', name: 'evs1' },
  ],
  ['netsh wins server delete name Name=EVS1', { type: 'deleteWinsMapping', node: 'NODE1', name: 'EVS1' }],
  ['netsh int ip set chimney disabled', { type: 'disableOffloading', node: 'NODE1' }],
  ['shutdown -s -m \\\\node2 -t 0', { type: 'shutDownComputer', node: 'NODE2' }],
  ['iisreset /noforce', { type: 'restartIis', node: 'NODE1' }],
  ['shutdown /r /f /t 0 /c "new driver"', { type: 'restartComputer', node: 'NODE1' }],
];

const evsOffline: Command = { type: 'offlineGroup', group: 'EVS1' };

/** Command lines, the commands that create their situation, and the command that the line must produce. */
const linesAfterFault: readonly (readonly [string, readonly Command[], Command])[] = [
  [
    'dnscmd /recordadd corp.example MAIL A 10.1.0.98',
    [],
    { type: 'addDnsRecord', node: 'NODE1', name: 'mail', address: '10.1.0.98' },
  ],
  [
    'reg delete HKLM\\Software /v Port /f',
    [
      {
        type: 'setRegistryValue',
        node: 'NODE1',
        key: 'Software',
        name: 'Port',
        valueType: 'REG_SZ',
        data: '',
      },
    ],
    { type: 'deleteRegistryValue', node: 'NODE1', key: 'Software', name: 'Port' },
  ],
  [
    'net stop VirusScanner',
    [{ type: 'injectFault', fault: 'filterDriver', target: { kind: 'node', node: 'NODE1' } }],
    { type: 'controlVirusScanner', node: 'NODE1', action: 'stop' },
  ],
  [
    'shutdown /s /t 0 /m \\\\10.1.0.21',
    [{ type: 'injectFault', fault: 'oldServer', target: { kind: 'evs', evs: 'EVS1' } }, evsOffline],
    { type: 'shutDownOldServer', node: 'NODE1', address: '10.1.0.21' },
  ],
];

/** Commands that have no command-line equivalent or no menu equivalent. */
const withoutPrompt: readonly string[] = [
  'connectCable',
  'disconnectCable',
  'pressPowerButton',
  'holdPowerButton',
  'configureConnection',
  'initialiseDisk',
  'formatVolume',
  'changeDriveLetter',
  'createUser',
  'installExchange',
];

describe('command lines produce the same commands as menus', () => {
  it.each([...lines, ...promptOnlyCases])('%s', (line, command) => {
    const { world } = clusterRun();
    const parsed = parseCommand(command);
    expect(parsed.ok).toBe(true);
    expect(commandsForLine(world, line)).toEqual([command as unknown as Command]);
  });

  it.each(linesAfterFault)('%s', (line, before, command) => {
    const run = clusterRun();
    for (const earlier of before) run.do(earlier);
    run.wait(minutes(5));
    expect(commandsForLine(run.world, line)).toEqual([command]);
  });

  test('every command with a documented command-line syntax is covered', () => {
    const reached = new Set([
      ...[...lines, ...promptOnlyCases].map(([, { type }]) => type),
      ...linesAfterFault.map(([, , { type }]) => type),
    ]);
    const spelled = Object.values(commandSpecs).filter(
      ({ type, prompt }) =>
        prompt !== undefined &&
        /^(cluster|dnscmd|net|netsh (wins|int ip set chimney)|shutdown|reg|setup|sc) /.test(prompt) &&
        !withoutPrompt.includes(type),
    );
    expect(spelled.length).toBeGreaterThan(20);
    expect(spelled.map(({ type }) => type).filter((type) => !reached.has(type))).toEqual([]);
  });
});
