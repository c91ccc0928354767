import {
  type Cluster,
  findDiskByLetter,
  findNetworkByName,
  findNodeByName,
  findResourceByName,
  runningJobs,
  type World,
} from '#domain';
import type { ProgramResponse } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  messageLine,
  outputResponse,
  rawLine,
  systemErrorResponse,
  tableOutput,
  tryBuildCommand,
} from '../responses.ts';
import { splitList } from '../tokens.ts';
import { usageErrorResponse } from './cluster-command-line.ts';
import { columns } from './columns.ts';
import { singleColumnTable } from './listings.ts';
import {
  getOptionValue,
  getOptionValueAndArgs,
  getOptionValues,
  hasOption,
  type SubcommandCall,
  type SubcommandSpec,
} from './options.ts';
import { type PropertySpec, parsePropertyArgs, propertyListing } from './properties.ts';

/** The default maximum size of the quorum log. */
const DEFAULT_QUORUM_LOG_KB = 4_096;

const properties: readonly PropertySpec<Cluster, never>[] = [
  { name: 'Description', kind: 'S', read: () => '' },
  { name: 'DefaultNetworkRole', kind: 'D', read: () => 3 },
  { name: 'EnableEventLogReplication', kind: 'D', read: () => 1 },
  { name: 'QuorumArbitrationTimeMax', kind: 'D', read: () => 20 }, // Seconds
  { name: 'QuorumArbitrationTimeMin', kind: 'D', read: () => 7 }, // Seconds
];

const privateProperties: readonly PropertySpec<Cluster, never>[] = [
  { name: 'ClusSvcHeartbeatTimeout', kind: 'D', read: () => 60 }, // Seconds (N-34)
  { name: 'HangRecoveryAction', kind: 'D', read: () => 2 }, // N-36
];

/** Implements the cluster-level options of cluster.exe (C-1). */
export const clusterRootCommand: SubcommandSpec = {
  options: {
    create: { spelling: 'create', value: 'none' },
    ipAddr: { spelling: 'ipaddr[ess]', value: 'required', addsTo: ['create'] },
    user: { spelling: 'user', value: 'required', addsTo: ['create'] },
    pass: { spelling: 'pass[word]', value: 'required', addsTo: ['create', 'addNodes'] },
    node: { spelling: 'node', value: 'required', addsTo: ['create'] },
    verbose: { spelling: 'verb[ose]', value: 'none', addsTo: ['create', 'addNodes'] },
    unattend: { spelling: 'unat[tended]', value: 'none', addsTo: ['create', 'addNodes', 'changePass'] },
    min: { spelling: 'min[imum]', value: 'none', addsTo: ['create', 'addNodes'] },
    addNodes: { spelling: 'add[nodes]', value: 'required' },
    rename: { spelling: 'ren[ame]', value: 'required' },
    changePass: { spelling: 'changepass[word]', value: 'required' },
    skipDc: { spelling: 'skipdc', value: 'none', addsTo: ['changePass'] },
    force: { spelling: 'force', value: 'none', addsTo: ['changePass'] },
    test: { spelling: 'test', value: 'none', addsTo: ['changePass'] },
    version: { spelling: 'ver[sion]', value: 'none' },
    quorum: { spelling: 'quorum[resource]', value: 'optional' },
    path: { spelling: 'path', value: 'required', addsTo: ['quorum'] },
    maxLogSize: { spelling: 'maxlog[size]', value: 'required', addsTo: ['quorum'] },
    list: { spelling: 'list', value: 'optional' },
    listNetPri: { spelling: 'listnetpri[ority]', value: 'none' },
    setNetPri: { spelling: 'setnetpri[ority]', value: 'required' },
    prop: { spelling: 'prop[erties]', value: 'optional', words: true },
    priv: { spelling: 'priv[properties]', value: 'optional', words: true },
    regAdminExt: { spelling: 'regadminext[ensions]', value: 'required', words: true },
    unregAdminExt: { spelling: 'unregadminext[ensions]', value: 'required', words: true },
  },
  fallback: 'help',
  together: [],
  withoutCluster: ['create', 'list'],
  actions: {
    create: (call) => create(call),
    addNodes: (call) => addNodes(call),
    rename: (call) => rename(call),
    changePass: (call) => changePassword(call),
    version: ({ world }) =>
      outputResponse([
        messageLine('cluster.versionName', { name: world.cluster?.name ?? '' }),
        messageLine('cluster.version'),
        messageLine('cluster.vendor'),
      ]),
    quorum: (call) => quorum(call),
    list: ({ world }) =>
      outputResponse([singleColumnTable('cluster', world.cluster === null ? [] : [world.cluster.name])]),
    listNetPri: ({ world }) =>
      outputResponse([messageLine('listing.netPriority'), blankLine, ...priorities(world).map(rawLine)]),
    setNetPri: (call) => setPriority(call),
    prop: (call) => listProperties(call, properties, 'prop'),
    priv: (call) => listProperties(call, privateProperties, 'priv'),
    regAdminExt: () => systemErrorResponse(50, messageLine('cluster.noExtensions')),
    unregAdminExt: () => systemErrorResponse(50, messageLine('cluster.noExtensions')),
  },
};

/**
 * Splits `CORP\clussvc`, `clussvc@corp.example` or `clussvc` into an account and a domain. In the local
 * domain, all three resolve to the same account.
 */
function parseAccountName(world: World, user: string): { readonly account: string; readonly domain: string } {
  const [before = '', after] = user.split('\\');
  const [name = '', suffix] = user.split('@');
  const { domain, netbiosName } = world.directory;
  const account = after ?? name;
  const typed = after === undefined ? (suffix ?? domain) : before;
  return { account, domain: typed.toLowerCase() === netbiosName.toLowerCase() ? domain : typed };
}

function create(call: SubcommandCall): ProgramResponse {
  const { world, cluster, local } = call;
  if (cluster === null || cluster === '.') return usageErrorResponse('cluster', 'usage.missingClusterName');
  for (const [id, option] of [
    ['ipAddr', '/ipaddr'],
    ['user', '/user'],
    ['pass', '/pass'],
  ] as const)
    if (!hasOption(call, id)) return usageErrorResponse('cluster', 'usage.missingOption', { option });
  const typed = getOptionValue(call, 'node') ?? local.name;
  const node = findNodeByName(world, typed)?.name ?? typed;
  const [address = ''] = getOptionValues(call, 'ipAddr');
  return commandResponse({
    commands: [
      {
        type: 'createCluster',
        node,
        cluster,
        address,
        password: getOptionValue(call, 'pass') ?? '',
        quorumDisk: '',
        ...(hasOption(call, 'min') ? { minimum: true } : {}),
        ...parseAccountName(world, getOptionValue(call, 'user') ?? ''),
      },
    ],
    opening: [messageLine('cluster.creating', { name: cluster, node })],
    wait: { timeoutMs: null, done: (now) => jobsDone(now, [node]) },
    getOutput: (now) => [
      jobsDone(now, [node])
        ? messageLine('cluster.created', { name: cluster })
        : messageLine('cluster.working'),
    ],
    getFailureCode: (now) => (jobsDone(now, [node]) && now.cluster === null ? 5898 : null),
  });
}

function jobsDone(world: World, nodes: readonly string[]): boolean {
  return nodes.every((name) => {
    const node = findNodeByName(world, name);
    return node === undefined || runningJobs(world, node).length === 0;
  });
}

function addNodes(call: SubcommandCall): ProgramResponse {
  const password = getOptionValue(call, 'pass');
  if (password === undefined)
    return usageErrorResponse('cluster', 'usage.missingOption', { option: '/pass' });
  const nodes = getOptionValues(call, 'addNodes').map(
    (node) => findNodeByName(call.world, node)?.name ?? node,
  );
  const isMember = (world: World) => (name: string) => findNodeByName(world, name)?.clusterMember === true;
  return commandResponse({
    commands: nodes.map((node) => ({ type: 'addNode', node, password })),
    opening: nodes.map((node) => messageLine('cluster.addingNode', { name: node })),
    wait: { timeoutMs: null, done: (world) => jobsDone(world, nodes) },
    getOutput: (world) => [
      jobsDone(world, nodes) ? messageLine('cluster.nodesAdded') : messageLine('cluster.working'),
    ],
    getFailureCode: (world) => (jobsDone(world, nodes) && !nodes.every(isMember(world)) ? 5898 : null),
  });
}

function rename(call: SubcommandCall): ProgramResponse {
  const name = getOptionValue(call, 'rename') ?? '';
  return commandResponse({
    commands: [{ type: 'renameCluster', name }],
    opening: [messageLine('cluster.renaming', { name: call.world.cluster?.name ?? '' })],
    getOutput: () => [messageLine('cluster.renamed', { name })],
    tellsWarnings: true,
  });
}

function changePassword(call: SubcommandCall): ProgramResponse {
  const [password, oldPassword, ...more] = splitList(
    call.uses.find(([id]) => id === 'changePass')?.[1].value ?? '',
  );
  if (password === undefined || oldPassword === undefined || more.length > 0)
    return usageErrorResponse('cluster', 'usage.twoPasswords');
  if (hasOption(call, 'test')) return outputResponse([messageLine('cluster.passwordTested')]);
  return commandResponse({
    commands: [{ type: 'changeServicePassword', password, oldPassword }],
    opening: [messageLine('cluster.changingPassword')],
    getOutput: () => [messageLine('cluster.passwordChanged')],
  });
}

function quorum(call: SubcommandCall): ProgramResponse {
  const { world } = call;
  const current = world.cluster?.quorumResource ?? null;
  const now = current === null ? undefined : world.entities.resource[current];
  const typed = getOptionValue(call, 'quorum');
  const size = getOptionValue(call, 'maxLogSize');
  if (size !== undefined && !/^\d{1,9}$/.test(size))
    return systemErrorResponse(87, messageLine('property.notNumber', { name: 'maxlogsize', value: size }));
  if (typed === undefined && size === undefined && !hasOption(call, 'path')) return quorumTable(world);
  const resource = typed === undefined ? now?.name : (findResourceByName(world, typed)?.name ?? typed);
  if (resource === undefined) return systemErrorResponse(5086);
  const path = getOptionValue(call, 'path');
  if (path !== undefined && !/^[A-Za-z]:\\/.test(path))
    return usageErrorResponse('cluster', 'usage.badPath', { path });
  const command = tryBuildCommand({
    type: 'setQuorum',
    resource,
    ...(size === undefined ? {} : { maxLogSizeKb: Number(size) }),
  });
  if (command === null) return systemErrorResponse(87);
  return commandResponse({
    commands: [command],
    opening: [messageLine('cluster.settingQuorum', { name: resource })],
    getOutput: (after) => quorumTable(after).output ?? [],
  });
}

function quorumTable(world: World): ProgramResponse {
  const id = world.cluster?.quorumResource ?? null;
  const resource = id === null ? undefined : world.entities.resource[id];
  const { disk } = resource?.parameters ?? {};
  const letter = disk === undefined ? undefined : world.entities.disk[disk]?.volume?.letter;
  const device =
    letter === undefined || findDiskByLetter(world, letter) === undefined ? '' : `${letter}:\\MSCS\\`;
  const maxSizeKb = world.cluster?.quorumLog.maxSizeKb ?? DEFAULT_QUORUM_LOG_KB;
  return outputResponse([
    tableOutput(
      [columns.quorumResource, columns.device, columns.maxLogSize],
      [[resource?.name ?? '', device, String(maxSizeKb * 1024)]],
    ),
  ]);
}

function priorities(world: World): readonly string[] {
  return (world.cluster?.networkPriority ?? []).map((id) => world.entities.network[id]?.name ?? '');
}

function setPriority(call: SubcommandCall): ProgramResponse {
  const networks = getOptionValues(call, 'setNetPri').map(
    (name) => findNetworkByName(call.world, name)?.name ?? name,
  );
  return commandResponse({
    commands: [{ type: 'setNetworkPriority', networks: [...networks] }],
    opening: [messageLine('cluster.settingPriority')],
    getOutput: (world) => [messageLine('listing.netPriority'), blankLine, ...priorities(world).map(rawLine)],
  });
}

function listProperties(call: SubcommandCall, known: typeof properties, option: string): ProgramResponse {
  const read = parsePropertyArgs(getOptionValueAndArgs(call, option), known);
  if (!read.ok) return read.error;
  const row = call.world.cluster;
  if (row === null) return systemErrorResponse(1722);
  return propertyListing(call.world, known, [{ label: row.name, row }], read.value.shown);
}
