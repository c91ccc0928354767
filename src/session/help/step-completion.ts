import type { Command, CommandOf, CommandType, NodeId, PortId, World } from '#domain';
import {
  chartStatePath,
  clusterServiceChartId,
  compareExchangeVersions,
  computerState,
  deviceOperatingStatus,
  eventsSinceRunStart,
  findCableAtPort,
  findComputerByDevice,
  findDeviceByName,
  findGroupByName,
  findNetworkByName,
  findNodeByName,
  findPart,
  findResourceByName,
  findWitnessResource,
  getPartState,
  groupState,
  hasExchangeServicePack,
  listClusterNodes,
  listDomainAccounts,
  quorumResource,
  resourceState,
  rows,
} from '#domain/selectors';

/**
 * Tests whether a command's result already exists. `before` lists the reference commands up to and including
 * this one, so that repeated commands can be counted. Returns undefined if the world does not show the answer.
 */
type CompletionCheck<T extends CommandType> = (
  world: World,
  command: CommandOf<T>,
  before: readonly Command[],
) => boolean | undefined;

const deviceOf = (port: PortId): string => port.slice(0, port.indexOf('/'));

/** Identifies the two devices that a cable connects, regardless of direction. */
const pairOf = ({ from, to }: { readonly from: PortId; readonly to: PortId }): string =>
  [deviceOf(from), deviceOf(to)].sort().join(' ');

function isConnectedInThisRun(world: World, cableId: string): boolean {
  return eventsSinceRunStart(world.events).some(
    ({ type, subject }) => type === 'cable.connected' && subject === cableId,
  );
}

/** Returns the first port of each cable that the commands connect between a pair of devices. */
const listWantedPorts = (commands: readonly Command[], pair: string): ReadonlySet<PortId> =>
  new Set(commands.flatMap((one) => (one.type === 'connectCable' && pairOf(one) === pair ? [one.from] : [])));

const listCablesBetween = (world: World, pair: string) =>
  rows(world, 'cable').filter((cable) => pairOf(cable) === pair);

/** Whether the trainee has plugged a cable into this port that is one too many between its two devices. */
export function hasMisplacedCable(world: World, port: PortId, solution: readonly Command[]): boolean {
  const cable = findCableAtPort(world, port);
  if (cable === undefined || !isConnectedInThisRun(world, cable.id)) return false;
  const pair = pairOf(cable);
  return listCablesBetween(world, pair).length > listWantedPorts(solution, pair).size;
}

const sameType =
  (type: string) =>
  (command: Command): boolean =>
    command.type === 'createResource' && command.resourceType === type;

/** Whether a list of node IDs has the wanted names in order. A list that the command leaves out matches. */
const hasNodes = (world: World, ids: readonly NodeId[], wanted: readonly string[] | undefined): boolean =>
  wanted === undefined || ids.map((id) => world.entities.node[id]?.name).join() === wanted.join();

const isNodeUp = (world: World, { node }: { readonly node: string }): boolean =>
  chartStatePath(world, clusterServiceChartId(findNodeByName(world, node)?.id ?? 'node:')) === 'up';

const completionChecks: { readonly [T in CommandType]?: CompletionCheck<T> } = {
  setNetworkPriority: ({ cluster, entities }, { networks }) =>
    cluster?.networkPriority.map((id) => entities.network[id]?.name).join() === networks.join(),
  connectCable: (world, command, before) => {
    const pair = pairOf(command);
    const wanted = listWantedPorts(before, pair);
    const existing = listCablesBetween(world, pair);
    const isUsed = (port: PortId) => existing.some(({ from, to }) => from === port || to === port);
    if ([...wanted].every(isUsed)) return true;
    // The trainee can use other ports, but a cable that was there from the start is not one of the new ones.
    return existing.filter(({ id }) => isConnectedInThisRun(world, id)).length >= wanted.size;
  },
  pressPowerButton: (world, { device }) => {
    const row = rows(world, 'device').find(({ name }) => name === device);
    const node = row === undefined ? undefined : findComputerByDevice(world, row.id);
    const status = row === undefined ? 'off' : deviceOperatingStatus(world, row.id);
    return node === undefined ? status === 'on' : status !== 'off' && status !== 'noPower';
  },
  // The trainee may have reset a server that stopped responding before the solution does.
  holdPowerButton: (world, { device }) => {
    const node = findComputerByDevice(world, findDeviceByName(world, device)?.id ?? 'dev:');
    const hasHung = eventsSinceRunStart(world.events).some(
      ({ type, data }) => type === 'computer.hung' && data.node === node?.name,
    );
    return node !== undefined && hasHung ? computerState(world, node.id) !== 'hung' : undefined;
  },
  resetBreaker: (world, { device }) => findDeviceByName(world, device)?.tripped !== true,
  resumeNode: (world, { node }) => findNodeByName(world, node)?.paused === false,
  startClusterService: isNodeUp,
  startClusterNode: isNodeUp,
  evictNode: (world, { node }) => findNodeByName(world, node)?.clusterMember === false,
  deleteResource: (world, { resource }) => findResourceByName(world, resource) === undefined,
  setQuorum: (world, { resource }) => quorumResource(world)?.name === resource,
  setNetworkProperties: (world, { network, role }) => findNetworkByName(world, network)?.role === role,
  installPart: (world, { part: name }) => {
    const part = findPart(world, name);
    return part !== undefined && getPartState(world, part) !== 'Absent';
  },
  disconnectCable: (world, { port }) => findCableAtPort(world, port) === undefined,
  shutDownComputer: (world, { node }) => {
    const row = findNodeByName(world, node);
    return row !== undefined && ['shuttingDown', 'off'].includes(computerState(world, row.id));
  },
  moveGroup: (world, { group, to }) => findGroupByName(world, group)?.owner === findNodeByName(world, to)?.id,
  setGroupProperties: (world, { group, preferredOwners, antiAffinityClasses = [], failback }) => {
    const row = findGroupByName(world, group);
    return (
      row !== undefined &&
      hasNodes(world, row.preferredOwners, preferredOwners) &&
      antiAffinityClasses.every((name) => row.antiAffinityClasses.includes(name)) &&
      (failback === undefined || failback.kind === row.failback.kind)
    );
  },
  setResourceProperties: (world, { resource, possibleOwners }) => {
    const row = findResourceByName(world, resource);
    return row !== undefined && hasNodes(world, row.possibleOwners.toSorted(), possibleOwners?.toSorted());
  },
  configureConnection: (world, { node, address, mask, gateway, dns }) => {
    const computer = findNodeByName(world, node);
    return rows(world, 'nic').some(
      (nic) =>
        nic.node === computer?.id &&
        [nic.address, nic.mask, nic.gateway, ...nic.dns].join() === [address, mask, gateway, ...dns].join(),
    );
  },
  initialiseDisk: (world, { disk }) =>
    rows(world, 'disk').some((row) => row.number === disk && row.initialised),
  formatVolume: (world, { disk, fileSystem }) =>
    rows(world, 'disk').some(
      (row) => row.number === disk && row.dynamic !== true && row.volume?.fileSystem === fileSystem,
    ),
  changeDriveLetter: (world, { disk, letter }) =>
    rows(world, 'disk').some((row) => row.number === disk && row.volume?.letter === letter),
  createUser: (world, { name }) =>
    world.cluster !== null || listDomainAccounts(world).some((one) => one.name === name),
  createCluster: (world) => world.cluster !== null,
  createFailoverCluster: (world) => world.cluster !== null,
  setWitness: (world, { witness }) =>
    (witness.kind === 'none') === (findWitnessResource(world) === undefined),
  addNode: (world, { node }) => listClusterNodes(world).some(({ name }) => name === node),
  createGroup: (world, { group }) => findGroupByName(world, group) !== undefined,
  createResource: (world, { resourceType }, before) => {
    const existing = rows(world, 'resource').filter((row) => row.resourceType === resourceType);
    const core = { 'IP Address': 1, 'Network Name': 1 }[resourceType as string] ?? 0;
    return existing.length - core >= before.filter(sameType(resourceType)).length;
  },
  changeResourceGroup: (world, { resource, group }) => {
    const row = rows(world, 'resource').find(({ name }) => name === resource);
    return row !== undefined && row.group === findGroupByName(world, group)?.id;
  },
  onlineResource: (world, { resource }) => {
    const row = rows(world, 'resource').find(({ name }) => name === resource);
    return row !== undefined && resourceState(world, row.id) === 'Online';
  },
  onlineGroup: (world, { group }) => {
    const row = findGroupByName(world, group);
    return row !== undefined && groupState(world, row) === 'Online';
  },
  installWindowsComponents: (world, { node, components }) => {
    const installed = findNodeByName(world, node)?.windowsComponents ?? [];
    return components.every((one) => installed.includes(one));
  },
  offlineGroup: (world, { group }) => {
    const row = findGroupByName(world, group);
    return row !== undefined && groupState(world, row) === 'Offline';
  },
  installExchange: (world, { node }) => {
    const exchange = findNodeByName(world, node)?.exchange;
    return exchange !== null && exchange?.version !== '2000';
  },
  // A later outage makes a backup stale, so the objectives decide whether another one is needed.
  backUpStores: (world) =>
    rows(world, 'job').some(({ jobKind, state }) => jobKind === 'backUpStores' && state === 'running') ||
    world.goal.objectives.every(
      ({ predicate, metAt }) => predicate.kind !== 'storesBackedUp' || metAt !== null,
    ),
  installExchangeServicePack: (world, { node, pack }) => {
    const row = findNodeByName(world, node);
    return row !== undefined && hasExchangeServicePack(row, pack);
  },
  upgradeVirtualServer: (world, { resource }) => {
    const group = rows(world, 'resource').find(({ name }) => name === resource)?.group;
    const evs = rows(world, 'evs').find((row) => row.group === group);
    return (
      evs !== undefined &&
      listClusterNodes(world).every(
        ({ exchange }) => exchange === null || compareExchangeVersions(exchange, evs) <= 0,
      )
    );
  },
};

/** Whether a command's result already exists, or undefined if the world does not show that. */
export function hasResult(world: World, command: Command, before: readonly Command[]): boolean | undefined {
  const test = completionChecks[command.type] as CompletionCheck<CommandType> | undefined;
  return test?.(world, command as never, before);
}
