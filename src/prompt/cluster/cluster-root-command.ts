import type { Resource, World } from '#domain';
import {
  findDiskByLetter,
  findNetworkByName,
  findNicForAddress,
  findNodeByName,
  findResourceByName,
  getQuorumFolder,
  isInternalNetwork,
  runningJobs,
  sameName,
} from '#domain/selectors';
import type { ProgramResponse } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  messageLine,
  outputResponse,
  rawLine,
  systemErrorResponse,
  tableOutput,
} from '../responses.ts';
import { changePassword } from './change-password.ts';
import { usageErrorResponse } from './cluster-command-line.ts';
import { clusterProperties } from './cluster-properties.ts';
import { columns } from './columns.ts';
import { singleColumnTable } from './listings.ts';
import {
  getOptionValue,
  getOptionValues,
  hasOption,
  type SubcommandCall,
  type SubcommandSpec,
} from './options.ts';
import { getOrSetProperties, issueCommands, propertyOptions, storeCommands } from './property-commands.ts';
import { storedOnlyNote } from './stored-only.ts';

/** The default maximum size of the quorum log. */
const DEFAULT_QUORUM_LOG_KB = 4_096;

/** The actions that take the password of the Cluster service account. */
const accountActions = ['create', 'addNodes', 'changePass'];

/** Implements the cluster-level options of cluster.exe (C-1). */
export const clusterRootCommand: SubcommandSpec = {
  options: {
    create: { spelling: 'create', value: 'none' },
    ipAddr: { spelling: 'ipaddr[ess]', value: 'required', addsTo: ['create'] },
    user: { spelling: 'user', value: 'required', addsTo: ['create'] },
    pass: { spelling: 'pass[word]', value: 'required', addsTo: ['create', 'addNodes'] },
    node: { spelling: 'node', value: 'required', addsTo: ['create'] },
    verbose: { spelling: 'verb[ose]', value: 'none', addsTo: accountActions, noEffectOn: accountActions },
    quiet: { spelling: 'quiet', value: 'none', addsTo: ['changePass'] },
    unattend: { spelling: 'unat[tended]', value: 'none', addsTo: accountActions, noEffectOn: accountActions },
    min: { spelling: 'min[imum]', value: 'none', addsTo: ['create', 'addNodes'], noEffectOn: ['addNodes'] },
    addNodes: { spelling: 'add[nodes]', value: 'optional', isList: true },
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
    setFailureActions: { spelling: 'setfail[ureactions]', value: 'optional' },
    ...propertyOptions,
    regAdminExt: { spelling: 'regadminext[ensions]', value: 'required', words: true },
    unregAdminExt: { spelling: 'unregadminext[ensions]', value: 'required', words: true },
  },
  notSimulated: ['wiz[ard]'],
  fallback: 'help',
  together: ['prop', 'priv'],
  withoutCluster: ['create', 'list'],
  actions: {
    create: (call) => create(call),
    addNodes: (call) => addNodes(call),
    rename: (call) => rename(call),
    changePass: (call) => changePassword(call),
    version: ({ world, local: { servicePack } }) =>
      outputResponse([
        messageLine('cluster.versionName', { name: world.cluster?.name ?? '' }),
        messageLine('cluster.version', {
          servicePack: servicePack === undefined ? '' : `: Service Pack ${servicePack}`,
        }),
        messageLine('cluster.vendor'),
      ]),
    quorum: (call) => quorum(call),
    list: (call) => listClusters(call),
    setFailureActions: (call) => setFailureActions(call),
    listNetPri: ({ world }) =>
      outputResponse([messageLine('listing.netPriority'), blankLine, ...priorities(world).map(rawLine)]),
    setNetPri: (call) => setPriority(call),
    prop: (call) => handleProperties(call),
    priv: (call) => handleProperties(call),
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
  const [address = '', ...adapterWords] = getOptionValues(call, 'ipAddr');
  const mismatch = checkAdapter(world, node, address, adapterWords);
  if (mismatch !== null) return mismatch;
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

/** The cluster address takes the mask and network of the adapter in its subnet, so `/ipaddr` must agree. */
function checkAdapter(
  world: World,
  node: string,
  address: string,
  [mask, connection, extra]: readonly string[],
): ProgramResponse | null {
  if (extra !== undefined) return usageErrorResponse('cluster', 'usage.extraParameter', { word: extra });
  const computer = findNodeByName(world, node);
  const nic = computer && findNicForAddress(world, computer, address);
  // The engine rejects an unknown node or subnet.
  if (nic === undefined || (nic.mask === (mask ?? nic.mask) && sameName(nic.name, connection ?? nic.name)))
    return null;
  const params = { address, mask: nic.mask, connection: nic.name };
  return systemErrorResponse(87, messageLine('cluster.otherAdapter', params));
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
  const typed = getOptionValues(call, 'addNodes');
  const nodes = (typed.length === 0 ? [call.local.name] : typed).map(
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
  const fields = {
    type: 'setQuorum',
    resource,
    ...(size === undefined ? {} : { maxLogSizeKb: Number(size) || DEFAULT_QUORUM_LOG_KB }),
  };
  const value = path?.replace(/\\?$/, '\\');
  const row = findResourceByName(world, resource);
  const before = quorumPath(world, row);
  if (value !== undefined && before !== '' && !sameName(value.slice(0, 2), before.slice(0, 2)))
    return systemErrorResponse(161);
  const isUnchanged = value === undefined || sameName(value, before);
  const stored = isUnchanged
    ? []
    : [{ scope: 'common', name: 'QuorumPath', format: 'string', value } as const];
  return issueCommands([fields, ...storeCommands(clusterProperties.object, stored)], {
    opening: [messageLine('cluster.settingQuorum', { name: resource })],
    getOutput: (after) => [
      ...(quorumTable(after).output ?? []),
      ...storedOnlyNote([...(isUnchanged ? [] : ['/path']), ...(size === undefined ? [] : ['/maxlogsize'])]),
    ],
  });
}

/** Returns the folder for the quorum files on a disk resource, or an empty string for other resources. */
function quorumPath(world: World, resource: Resource | undefined): string {
  const { disk } = resource?.parameters ?? {};
  const letter = disk === undefined ? undefined : world.entities.disk[disk]?.volume?.letter;
  if (letter === undefined || findDiskByLetter(world, letter) === undefined) return '';
  return `${letter}:${getQuorumFolder(world, letter)}`;
}

function quorumTable(world: World): ProgramResponse {
  const id = world.cluster?.quorumResource ?? null;
  const resource = id === null ? undefined : world.entities.resource[id];
  const maxSizeKb = world.cluster?.quorumLog.maxSizeKb ?? DEFAULT_QUORUM_LOG_KB;
  return outputResponse([
    tableOutput(
      [columns.quorumResource, columns.device, columns.maxLogSize],
      [[resource?.name ?? '', quorumPath(world, resource), String(maxSizeKb * 1024)]],
    ),
  ]);
}

function priorities(world: World): readonly string[] {
  return (world.cluster?.networkPriority ?? [])
    .flatMap((id) => world.entities.network[id] ?? [])
    .filter(isInternalNetwork)
    .map(({ name }) => name);
}

function setPriority(call: SubcommandCall): ProgramResponse {
  const networks = getOptionValues(call, 'setNetPri').map(
    (name) => findNetworkByName(call.world, name)?.name ?? name,
  );
  return commandResponse({
    commands: [{ type: 'setNetworkPriority', networks: [...networks], internalOnly: true }],
    opening: [messageLine('cluster.settingPriority')],
    getOutput: (world) => [messageLine('listing.netPriority'), blankLine, ...priorities(world).map(rawLine)],
  });
}

function listClusters(call: SubcommandCall): ProgramResponse {
  const { cluster, directory } = call.world;
  const domain = getOptionValue(call, 'list') ?? directory.domain;
  if (![directory.domain, directory.netbiosName].some((name) => sameName(name, domain)))
    return systemErrorResponse(1355);
  return outputResponse([singleColumnTable('cluster', cluster === null ? [] : [cluster.name])]);
}

/** The recovery actions of the Cluster service cannot be changed, so they always have their defaults (N-23). */
function setFailureActions(call: SubcommandCall): ProgramResponse {
  const nodes = getOptionValues(call, 'setFailureActions').map((name) => findNodeByName(call.world, name));
  return nodes.every((node) => node?.clusterMember === true)
    ? outputResponse([messageLine('cluster.failureActions')])
    : systemErrorResponse(5042);
}

function handleProperties(call: SubcommandCall): ProgramResponse {
  const row = call.world.cluster;
  if (row === null) return systemErrorResponse(1722);
  return getOrSetProperties(call, [{ ...clusterProperties, label: row.name, row }], true);
}
