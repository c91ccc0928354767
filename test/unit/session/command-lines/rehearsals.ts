import type { Command, CommandOf } from '#domain';

/** A bare command must have lines. The others must have `none`, are `given`, or have just `begun` at the next step. */
type Step = Command | { readonly none: Command } | { readonly given: Command } | { readonly begun: Command };

interface Rehearsal {
  readonly name: string;
  readonly level: string;
  /** Whether the steps install parts that the level does not offer. */
  readonly hasShelf?: true;
  readonly steps: readonly Step[];
}

const EXCHANGE = '42-set-up-backups';
const CURRENT = '70-patch-with-a-drain';

const node = 'NODE1';
const storageGroup = { node, server: 'EVS1', storageGroup: 'First Storage Group' };
const store = { ...storageGroup, store: 'Mailbox Store (EVS1)' };
const publicStore = { ...storageGroup, store: 'Public Folder Store (EVS1)' };

/** Names that a shell would otherwise read as operators, variables, numbers, lists or switches. */
const awkwardNames = ['R&D | <a> ^b', '100% a,b;c=d', "O'Neil's $env:x (1)", '1e3', '-Force', '@a #b {c}'];

const newResource = (
  resource: string,
  group: string,
  fields: Partial<CommandOf<'createResource'>>,
): Command => ({
  type: 'createResource',
  resource,
  group,
  resourceType: 'Generic Application',
  description: '',
  separateMonitor: false,
  possibleOwners: [],
  dependsOn: [],
  parameters: { commandLine: 'C:\\Program Files\\App\\app.exe /x', currentDirectory: 'C:\\Programs' },
  ...fields,
});

const useName = (name: string): readonly Step[] => [
  { type: 'createGroup', group: name, description: name, preferredOwners: ['NODE2', 'NODE1'] },
  newResource(name, name, { description: name }),
  newResource('Second', name, { dependsOn: [name] }),
  { type: 'onlineGroup', group: name },
  { type: 'moveGroup', group: name, to: 'NODE1' },
  { type: 'offlineResource', resource: name },
  { type: 'renameResource', resource: 'Second', name: `${name} 2` },
  { type: 'deleteResource', resource: name },
  { type: 'renameGroup', group: name, name: `${name} 2` },
  { type: 'deleteGroup', group: `${name} 2` },
];

const address = { address: '10.1.0.77', mask: '255.255.0.0', network: 'Public' };
const part = { description: '', possibleOwners: [] };
const app = { type: 'setResourceProperties', resource: 'App' } as const;
const apps = { type: 'setGroupProperties', group: 'Apps' } as const;

const applicationSteps: readonly Step[] = [
  {
    type: 'configureApplication',
    group: 'Apps',
    virtualServer: {
      existingGroup: '',
      description: 'Line of business',
      policy: { preferredOwners: ['NODE2'], failoverThreshold: 4 },
      ipAddress: { ...part, resource: 'Apps IP', parameters: { ...address, enableNetbios: false } },
      networkName: { ...part, resource: 'Apps Name', parameters: { networkName: 'APPS-01' } },
    },
    application: null,
  },
  newResource('App', 'Apps', { separateMonitor: true, possibleOwners: ['NODE2'], dependsOn: ['Apps IP'] }),
  { ...app, possibleOwners: ['NODE1', 'NODE2'], dependsOn: ['Apps Name'], description: 'a:dword' },
  { ...app, removeOwner: ['NODE1'], addDependency: ['Apps IP'], separateMonitor: false },
  { ...app, addOwner: ['NODE1'], removeDependency: ['Apps IP'], parameters: { useNetworkName: true } },
  { ...app, restartAction: 'restart', restartThreshold: 5, restartPeriodMs: 60_000, retryPeriodMs: 900_000 },
  { ...app, looksAliveMs: 2_000, isAliveMs: 30_000, pendingTimeoutMs: 60_000 },
  { ...app, looksAliveMs: 0, isAliveMs: 30_000, retryPeriodMs: null, persistentState: true },
  { none: { ...app, restartThreshold: 5, description: 'a:dword' } },
  { ...apps, failback: { kind: 'window', from: 22, to: 4 }, failoverPeriodHours: 2, description: '' },
  { ...apps, failback: { kind: 'immediate' }, preferredOwners: ['NODE2', 'NODE1'] },
  { ...apps, failback: { kind: 'window', from: 1, to: 2 } },
  { ...apps, failback: { kind: 'prevent' }, persistentState: true },
  { none: { ...apps, preferredOwners: [], failoverThreshold: 9 } },
  { none: { ...apps, description: 'two\nlines' } },
  {
    given: {
      type: 'setRegistryValue',
      node: 'NODE2',
      key: 'Software\\My App',
      name: 'a',
      valueType: 'REG_SZ',
      data: 'b',
    },
  },
  { type: 'addRegistryCheckpoint', resource: 'App', key: 'Software\\My App' },
  { type: 'removeRegistryCheckpoint', resource: 'App', key: 'Software\\My App' },
  { type: 'onlineResource', resource: 'App' },
  { type: 'setResourceProperties', resource: 'Apps IP', parameters: { ...address, address: '10.1.0.78' } },
  { type: 'failResource', resource: 'App' },
  { type: 'offlineGroup', group: 'Apps' },
  { type: 'createGroup', group: 'Spare', description: '', preferredOwners: [], owner: 'NODE2' },
  { type: 'changeResourceGroup', resource: 'App', group: 'Spare' },
  { type: 'moveGroup', group: 'Spare', to: '' },
];

const clusterSteps: readonly Step[] = [
  { type: 'pauseNode', node: 'NODE2' },
  { type: 'resumeNode', node: 'NODE2' },
  { type: 'setNetworkProperties', network: 'Private', name: 'Heart & beat', description: 'a b', role: 'all' },
  { type: 'createResourceType', resourceType: 'My Type', dll: 'C:\\My Type\\res.dll', isAliveMs: 9_000 },
  { type: 'setResourceTypeProperties', resourceType: 'My Type', description: 'Ours', looksAliveMs: 1_000 },
  { type: 'deleteResourceType', resourceType: 'My Type' },
  ...['Rack 4', 'Rack 5', null].map(
    (value): Command => ({
      type: 'storeProperties',
      object: { kind: 'node', name: 'NODE2' },
      properties: [{ scope: 'private', name: 'Location', format: 'string', value }],
    }),
  ),
  { given: { type: 'offlineResource', resource: 'Cluster Name' } },
  { type: 'renameCluster', name: '1-CLUSTER' },
  { type: 'onlineResource', resource: 'Cluster Name' },
  { type: 'restartComputer', node: 'NODE2' },
  { type: 'stopClusterService', node: 'NODE2' },
  { type: 'startClusterService', node: 'NODE2' },
  { given: { type: 'stopClusterService', node: 'NODE2' } },
  { type: 'evictNode', node: 'NODE2' },
  { type: 'addNode', node: 'NODE2', password: 'Heart-8eat' },
  ...['NODE1', 'NODE2'].map((name): Step => ({ given: { type: 'stopClusterService', node: name } })),
  { type: 'cleanUpNode', node: 'NODE2' },
  { type: 'shutDownComputer', node: 'NODE2' },
];

const user = { type: 'setUserProperties', name: "o'neil & co" } as const;
const computer = { type: 'changeComputerObject', name: 'APPS-01' } as const;
const account = user.name;
const flags = { passwordNeverExpires: true, mustChangePassword: false };

const directorySteps: readonly Step[] = [
  { type: 'createUser', name: account, displayName: "O'Neil, Pat", password: 'a&B|c 1$^,', ...flags },
  { ...user, displayName: 'Pat (IT)', passwordNeverExpires: false, disabled: true },
  { given: { ...user, locked: true } },
  { ...user, locked: false, disabled: true },
  { ...user, disabled: false },
  { type: 'resetPassword', name: account, password: '100%<Sure>', mustChangePassword: true },
  { none: { type: 'resetPassword', name: account, password: 'Say "1" twice', mustChangePassword: false } },
  { type: 'addToGroup', group: 'Administrators', account, node: 'NODE2' },
  { type: 'addToGroup', group: 'Domain Admins', account },
  { type: 'removeFromGroup', group: 'Administrators', account, node: 'NODE2' },
  { type: 'removeFromGroup', group: 'Domain Admins', account },
  { type: 'deleteUser', name: account },
  { type: 'createComputerObject', name: 'APPS-01', grantsPermissions: false },
  { none: { type: 'createComputerObject', name: 'APPS-02', grantsPermissions: true } },
  { type: 'changePrincipalName', name: 'APPS-01', principalName: 'HTTP/apps.corp.example', action: 'add' },
  { type: 'changePrincipalName', name: 'APPS-01', principalName: 'HTTP/apps.corp.example', action: 'delete' },
  ...(['disable', 'enable', 'reset', 'delete'] as const).map((action) => ({ ...computer, action })),
  { type: 'refreshGroupPolicy', node },
  { type: 'addDnsRecord', node, name: 'intranet', address: '10.1.0.90' },
  { type: 'deleteDnsRecord', node, name: 'intranet' },
  ...(['domain', 'controller'] as const).flatMap((source): readonly Step[] => [
    { given: { type: 'setClock', node: 'NODE2', aheadSeconds: 100 } },
    { type: 'synchronizeClock', node: 'NODE2', source },
  ]),
];

const connection = {
  type: 'configureConnection',
  node: 'NODE2',
  adapter: 'nic1',
  name: 'LAN & more',
  address: '10.1.0.42',
  mask: '255.255.0.0',
  gateway: '10.1.0.1',
  dns: ['10.1.0.10', '10.1.0.11'],
  registerInDns: false,
  netbios: true,
} satisfies Command;
const registry = { node, key: 'SOFTWARE\\My App', name: 'Data folder' };

const serverSteps: readonly Step[] = [
  {
    ...connection,
    moreAddresses: [{ address: '10.1.0.43', mask: '255.255.0.0' }],
    wins: ['10.1.0.10', '10.1.0.11'],
  },
  { ...connection, gateway: '' },
  { none: { ...connection, netbios: false } },
  { type: 'setConnectionEnabled', node: 'NODE2', adapter: 'nic1', enabled: false },
  { type: 'setConnectionEnabled', node: 'NODE2', adapter: 'nic1', enabled: true },
  { type: 'setRegistryValue', ...registry, valueType: 'REG_SZ', data: 'D:\\a & b' },
  { type: 'deleteRegistryValue', ...registry },
];

const diskSteps = (resource: string, host: string): readonly Step[] => [
  { given: { type: 'growArrayDisk', disk: 2, byMb: 2_048 } },
  { type: 'extendVolume', node, disk: 2, byMb: 1_024 },
  { type: 'extendVolume', node, disk: 2 },
  { type: 'setResourceProperties', resource, maintenance: true },
  { type: 'repairVolume', node, disk: 2, forceDismount: true },
  { type: 'setResourceProperties', resource, maintenance: false },
  { type: 'removeDriveLetter', node, disk: 2 },
  { type: 'changeDriveLetter', node, disk: 2, letter: 'T' },
  { given: { type: 'offlineResource', resource } },
  { given: { type: 'deleteResource', resource } },
  { given: { type: 'deleteVolume', node, disk: 2 } },
  { type: 'createPartition', node, disk: 2, alignKb: 64 },
  { given: { type: 'formatVolume', node, disk: 2, fileSystem: 'FAT32', label: '', letter: 'T' } },
  { type: 'convertFileSystem', node, disk: 2 },
  newResource('Data', 'Cluster Group', { resourceType: 'Physical Disk', parameters: { disk: 'T' } }),
  { type: 'onlineResource', resource: 'Data' },
  { given: { type: 'addMountPoint', node, disk: 2, path: `${host}:\\My Data` } },
  { type: 'removeMountPoint', node, disk: 2 },
];

const portal = { node, address: '10.1.0.101' };

const iscsiSteps: readonly Step[] = [
  { given: { type: 'placeDevice', model: 'storage-array-iscsi', name: 'STORE', rack: 'A', unit: 28 } },
  { given: { type: 'connectCable', cableKind: 'power', from: 'STORE/psu1', to: 'PDU-A/out7' } },
  { given: { type: 'connectCable', cableKind: 'lan', from: 'STORE/a0', to: 'LAN-SW1/9' } },
  { given: { type: 'pressPowerButton', device: 'STORE' } },
  { given: { type: 'setPortalAddress', port: 'STORE/a0', address: portal.address, mask: '255.255.0.0' } },
  { type: 'addTargetPortal', ...portal },
  { type: 'logOnTarget', node, target: 'STORE', persistent: false },
  { type: 'removeTargetPortal', ...portal },
];

const inBothGenerations = [
  [EXCHANGE, 'Disk S:', 'L'],
  [CURRENT, 'Cluster Disk 2', 'Q'],
].flatMap(([level = '', disk = '', host = '']): readonly Rehearsal[] => [
  ...awkwardNames.map((name) => ({ name: `the name ${name}`, level, steps: useName(name) })),
  { name: 'an application', level, steps: applicationSteps },
  { name: 'the cluster and its nodes', level, steps: clusterSteps },
  { name: 'Active Directory', level, steps: directorySteps },
  { name: 'a server', level, steps: serverSteps },
  { name: 'a disk', level, steps: diskSteps(disk, host) },
  { name: 'iSCSI', level, steps: iscsiSteps, hasShelf: true },
]);

const database = 'S:\\Exchsrvr\\MDBDATA\\pub1.edb';
const file = { node, server: 'EVS1' };

export const rehearsals: readonly Rehearsal[] = [
  ...inBothGenerations,
  {
    name: 'a deleted user',
    level: EXCHANGE,
    steps: [
      { given: { type: 'createUser', name: 'pat', displayName: '', password: 'Heart-8eat', ...flags } },
      { given: { type: 'deleteUser', name: 'pat' } },
      { type: 'restoreUser', name: 'pat' },
    ],
  },
  {
    name: 'what only cluster.exe sets',
    level: EXCHANGE,
    steps: [
      {
        type: 'setGroupProperties',
        group: 'EVS1',
        antiAffinityClasses: ['Mail, east', 'B'],
        persistentState: null,
      },
      { type: 'setGroupProperties', group: 'EVS1', antiAffinityClasses: [] },
      { none: { type: 'setGroupProperties', group: 'EVS1', description: '%TEMP%' } },
      newResource('Share', 'EVS1', {
        resourceType: 'File Share',
        dependsOn: ['Disk S:'],
        parameters: { shareName: 'Data$', sharePath: 'S:\\My Data', remark: '', maxUsers: 5 },
      }),
      { type: 'setNetworkPriority', networks: ['Public', 'Private'] },
      { type: 'setQuorum', resource: 'Disk Q:', maxLogSizeKb: 8_192 },
      { type: 'changeServicePassword', password: 'N3w,&pass', oldPassword: 'Heart-8eat' },
      { type: 'setServicePassword', node, password: 'N3w &pass' },
      { type: 'changeServicePassword', password: 'N3w,&pass', oldPassword: '', skipDirectory: true },
      { type: 'stopResourceService', resource: 'MSDTC' },
    ],
  },
  {
    name: 'the programs of Windows Server 2003',
    level: EXCHANGE,
    steps: [
      { type: 'setServiceStartType', node, service: 'MSExchangeMGMT', startType: 'disabled' },
      {
        type: 'setExchangeGroupMembership',
        group: 'Exchange Domain Servers',
        member: 'NODE2',
        isMember: false,
      },
      { type: 'backUpNode', node, kind: 'systemState', media: 'C:\\My Backups\\State.bkf' },
      { given: { type: 'changeComputerObject', name: 'EVS1', action: 'delete' } },
      { type: 'changeComputerObject', name: 'EVS1', action: 'reanimate' },
      { type: 'disableOffloading', node },
      {
        given: {
          type: 'injectFault',
          fault: 'letterTaken',
          target: { kind: 'resource', resource: 'Disk S:', node: 'NODE2' },
        },
      },
      { type: 'setLocalDriveLetter', node: 'NODE2', drive: 0, letter: 'U' },
      { type: 'setLocalDriveLetter', node: 'NODE2', drive: 0, letter: '' },
      { begun: { type: 'repairVolume', node, disk: 3, forceDismount: true } },
      { type: 'stopVolumeCheck', node, disk: 3 },
      {
        given: {
          type: 'injectFault',
          fault: 'staticWins',
          target: { kind: 'resource', resource: 'EVS1 Network Name' },
        },
      },
      { type: 'deleteWinsMapping', node, name: 'EVS1' },
      { given: { type: 'injectFault', fault: 'filterDriver', target: { kind: 'node', node: 'NODE2' } } },
      { type: 'controlVirusScanner', node: 'NODE2', action: 'stop' },
      { given: { type: 'offlineGroup', group: 'EVS1' } },
      { given: { type: 'injectFault', fault: 'oldServer', target: { kind: 'evs', evs: 'EVS1' } } },
      { type: 'shutDownOldServer', node, address: '10.1.0.31' },
      { given: { type: 'deleteResource', resource: 'Disk L:' } },
      { type: 'writeDiskSignature', node, disk: 3, signature: '0A1B2C3D' },
    ],
  },
  {
    name: 'a database',
    level: EXCHANGE,
    steps: [
      { type: 'moveLogFiles', ...storageGroup, logs: [[1, 2]], destination: 'C:\\Old Logs' },
      { type: 'deleteLogFiles', ...storageGroup, folder: 'C:\\Old Logs', logs: 'all' },
      { given: { type: 'dismountStore', ...publicStore } },
      { type: 'runDatabaseTool', ...publicStore, tool: 'defragment', tempPath: 'S:\\Temp 1.edb' },
      { begun: { type: 'runDatabaseTool', ...publicStore, tool: 'integrity' } },
      { type: 'stopDatabaseTool', node, program: 'eseutil' },
      { type: 'runDatabaseTool', ...publicStore, tool: 'repair' },
      { type: 'runDatabaseTool', ...publicStore, tool: 'fixTables' },
      { type: 'moveDataFile', ...file, path: database, destination: 'S:\\A & B\\old.edb', copy: true },
      { type: 'deleteDataFile', ...file, path: 'S:\\A & B\\old.edb' },
      { given: { type: 'dismountStore', ...store } },
      { type: 'replayLogs', ...storageGroup },
    ],
  },
  {
    name: 'load balancing',
    level: '50-webmail-tickets',
    steps: [
      { type: 'controlNlbPort', node: 'WEB1', action: 'drain', port: 'all' },
      { type: 'controlNlbHost', node: 'WEB1', action: 'drainstop' },
      { type: 'restartIis', node: 'WEB1' },
    ],
  },
  {
    name: 'a current cluster',
    level: CURRENT,
    steps: [
      { type: 'setMembershipSettings', sameSubnetThreshold: 30, quarantineDurationSeconds: 60 },
      { type: 'setNodeWeight', node: 'NODE2', weight: 0 },
      { type: 'setNodeWeight', node: 'NODE2', weight: 1 },
      { type: 'drainNode', node, to: 'NODE2', force: true },
      { type: 'installUpdate', node, restart: true },
      { type: 'resumeClusterNode', node, failback: 'immediate' },
      { type: 'validateCluster', nodes: ['NODE1', 'NODE2'], include: ['Network', 'System Configuration'] },
      { type: 'stopClusterNode', node: 'NODE2' },
      { type: 'startClusterNode', node: 'NODE2', mode: 'preventQuorum' },
      { type: 'setWitness', witness: { kind: 'none' } },
      { type: 'setWitness', witness: { kind: 'disk', resource: 'Cluster Disk 1' } },
      { given: { type: 'renameGroup', group: 'FS1', name: 'FS*' } },
      { none: { type: 'offlineGroup', group: 'FS*' } },
      { type: 'stopCluster' },
    ],
  },
];
