// The lines for a Windows Server 2003 cluster that have no common form with PowerShell.
import type { CommandOf, World } from '#domain';
import {
  findNetworkByName,
  findNicForAddress,
  findNodeByName,
  findResourceByName,
  isInternalNetwork,
  listServiceResources,
  resolveQuorumChoice,
  sameName,
  serviceRows,
} from '#domain/selectors';
import { asItem, setProperties } from './cluster-exe.ts';
import { join, type Lines, type LineTable, NO_LINES } from './line.ts';
import { clusterExe, cmd } from './quoting.ts';

/** cluster.exe selects the quorum resource itself, so it cannot create a cluster with a different one. */
function createCluster(command: CommandOf<'createCluster'>, world: World): Lines {
  const { node, cluster, address, account, password, quorumDisk, minimum } = command;
  const choose = (choice: string) =>
    resolveQuorumChoice(world, { nodes: [node], quorumDisk: choice, minimum });
  const computer = findNodeByName(world, node);
  const nic = computer && findNicForAddress(world, computer, address);
  if (nic === undefined || !sameName(choose(quorumDisk), choose(''))) return NO_LINES;
  const user = /[\\@]/.test(account) ? account : `${world.directory.netbiosName}\\${account}`;
  return [
    join([
      clusterExe`cluster /cluster:${cluster} /create /node:${node} /ipaddr:${[address, nic.mask, asItem(nic.name)]}`,
      cmd`/user:${user}`,
      clusterExe`/pass:${password}`,
      minimum === true && '/min',
    ]),
  ];
}

const formatSuffixes = new Map([
  ['dword', ':dword'],
  ['string', ':string'],
  ['expandString', ':expandstr'],
  ['multiString', ':multistr'],
]);

function storeProperties({ object, properties }: CommandOf<'storeProperties'>): Lines {
  // These values have options of their own, or are dropped when the cluster applies them.
  const isInternal = ({ scope, name, value }: (typeof properties)[number]) =>
    scope === 'common' &&
    (/^(QuorumPath|CryptoCheckpoints)$/.test(name) || (name.startsWith('FailbackWindow') && value === null));
  if (properties.some((one) => isInternal(one) || !formatSuffixes.has(one.format))) return NO_LINES;
  const list = (scope: 'common' | 'private') =>
    properties.filter((one) => one.scope === scope).map(({ name, value }) => [name, value] as const);
  const getSuffix = (name: string) =>
    formatSuffixes.get(properties.find((one) => one.name === name)?.format ?? '') ?? '';
  return [
    ...setProperties(object, '/prop', list('common')),
    ...setProperties(object, '/priv', list('private'), getSuffix),
  ];
}

function startClusterService({ switches = '' }: CommandOf<'startClusterService'>): Lines {
  const options = switches.trim().replace(/(\/forcequorum)\s+(?=\w)/i, '$1:');
  return /^[\w/:,. -]*$/.test(options) ? [`net start clussvc ${options}`.trim()] : NO_LINES;
}

/** A service can be stopped for one resource only if it serves no other, and no running service needs it. */
function stopResourceService({ resource }: CommandOf<'stopResourceService'>, world: World): Lines {
  const row = findResourceByName(world, resource);
  const owner = world.entities.node[world.entities.group[row?.group ?? 'grp:']?.owner ?? 'node:'];
  if (owner === undefined) return NO_LINES;
  const services = serviceRows(world, owner);
  const service = services.find(
    ({ name }) =>
      listServiceResources(world, owner, name)
        .map(({ id }) => id)
        .join() === row?.id,
  );
  const isNeeded = services.some(
    ({ id, status }) => status !== 'stopped' && service?.neededBy.some((one) => one === id),
  );
  return isNeeded ? NO_LINES : [cmd`net stop ${service?.name}`];
}

export const clusterExeLines: LineTable = {
  createCluster,
  addNode: ({ node, password }) => [clusterExe`cluster /addnodes:${node} /pass:${password}`],
  pauseNode: ({ node }) => [clusterExe`cluster node ${node} /pause`],
  resumeNode: ({ node }) => [clusterExe`cluster node ${node} /resume`],
  evictNode: ({ node }) => [clusterExe`cluster node ${node} /evict /wait`],
  cleanUpNode: ({ node }) => [clusterExe`cluster node ${node} /forcecleanup /wait`],
  startClusterService,
  stopClusterService: () => ['net stop clussvc'],
  setServicePassword: ({ password }) => [cmd`sc config clussvc password= ${password}`],
  changeServicePassword: ({ password, oldPassword, force, skipDirectory }) => [
    join([
      clusterExe`cluster /changepassword:${(skipDirectory ? [password] : [password, oldPassword]).map(asItem)}`,
      skipDirectory === true && '/skipdc',
      force === true && '/force',
    ]),
  ],
  setQuorum: ({ resource, maxLogSizeKb: size }) => [
    join([clusterExe`cluster /quorum:${resource}`, size !== undefined && `/maxlogsize:${size}`]),
  ],
  setNetworkPriority({ networks }, world) {
    const internal = networks.filter((name) =>
      isInternalNetwork(findNetworkByName(world, name) ?? { role: 'all' }),
    );
    return [clusterExe`cluster /setnetpri:${internal.map(asItem)}`];
  },
  deleteGroup: ({ group }) => [clusterExe`cluster group ${group} /delete`],
  onlineGroup: ({ group }) => [clusterExe`cluster group ${group} /online /wait`],
  offlineGroup: ({ group }) => [clusterExe`cluster group ${group} /offline /wait`],
  moveGroup: ({ group, to }) => [
    to === ''
      ? clusterExe`cluster group ${group} /move /wait`
      : clusterExe`cluster group ${group} /moveto:${to} /wait`,
  ],
  onlineResource: ({ resource }) => [clusterExe`cluster res ${resource} /online /wait`],
  offlineResource: ({ resource }) => [clusterExe`cluster res ${resource} /offline /wait`],
  failResource: ({ resource }) => [clusterExe`cluster res ${resource} /fail`],
  changeResourceGroup: ({ resource, group }) => [clusterExe`cluster res ${resource} /moveto:${group}`],
  removeRegistryCheckpoint: ({ resource, key }) => [
    clusterExe`cluster res ${resource} /removecheckpoints:${asItem(key)}`,
  ],
  stopResourceService,
  createResourceType: ({ resourceType, dll, looksAliveMs, isAliveMs }) => [
    join([
      clusterExe`cluster restype ${resourceType} /create /dll:${dll} /type:${resourceType}`,
      looksAliveMs !== undefined && `/looksalive:${looksAliveMs}`,
      isAliveMs !== undefined && `/isalive:${isAliveMs}`,
    ]),
  ],
  deleteResourceType: ({ resourceType }) => [clusterExe`cluster restype ${resourceType} /delete`],
  storeProperties,
};
