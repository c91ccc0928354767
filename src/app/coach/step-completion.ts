import type { Command, CommandOf, CommandType, PortId, World } from '#domain';
import {
  compareExchangeVersions,
  deviceOperatingStatus,
  findComputerByDevice,
  findGroupByName,
  findNodeByName,
  groupState,
  hasExchangeServicePack,
  listClusterNodes,
  listDomainAccounts,
  resourceState,
  rows,
} from '#domain/selectors';

/**
 * Tests whether a command's result already exists. `before` lists the reference commands up to and including
 * this one, so that repeated commands can be counted.
 */
type CompletionCheck<T extends CommandType> = (
  world: World,
  command: CommandOf<T>,
  before: readonly Command[],
) => boolean;

const deviceOf = (port: PortId): string => port.slice(0, port.indexOf('/'));

/** Identifies the two devices that a cable connects, regardless of direction. */
const pairOf = ({ from, to }: { readonly from: PortId; readonly to: PortId }): string =>
  [deviceOf(from), deviceOf(to)].sort().join(' ');

const sameType =
  (type: string) =>
  (command: Command): boolean =>
    command.type === 'createResource' && command.resourceType === type;

const completionChecks: { readonly [T in CommandType]?: CompletionCheck<T> } = {
  connectCable: (world, command, before) => {
    const wanted = new Set(
      before.flatMap((one) =>
        one.type === 'connectCable' && pairOf(one) === pairOf(command) ? [one.from] : [],
      ),
    );
    const existing = rows(world, 'cable').filter((cable) => pairOf(cable) === pairOf(command));
    return existing.length >= wanted.size;
  },
  pressPowerButton: (world, { device }) => {
    const row = rows(world, 'device').find(({ name }) => name === device);
    const node = row === undefined ? undefined : findComputerByDevice(world, row.id);
    const status = row === undefined ? 'off' : deviceOperatingStatus(world, row.id);
    return node === undefined ? status === 'on' : status !== 'off' && status !== 'noPower';
  },
  configureConnection: (world, { node, address }) => {
    const computer = findNodeByName(world, node);
    return rows(world, 'nic').some((nic) => nic.node === computer?.id && nic.address === address);
  },
  initialiseDisk: (world, { disk }) =>
    rows(world, 'disk').some((row) => row.number === disk && row.initialised),
  formatVolume: (world, { disk }) =>
    rows(world, 'disk').some((row) => row.number === disk && row.volume !== null),
  createUser: (world, { name }) =>
    world.cluster !== null || listDomainAccounts(world).some((one) => one.name === name),
  createCluster: (world) => world.cluster !== null,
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
  backUpStores: ({ goal }) =>
    goal.objectives.every(({ predicate, metAt }) => predicate.kind !== 'storesBackedUp' || metAt !== null),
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

/** Whether a command's result already exists. False for command types that have no check. */
export function isStepComplete(world: World, command: Command, before: readonly Command[]): boolean {
  const test = completionChecks[command.type] as CompletionCheck<CommandType> | undefined;
  return test?.(world, command as never, before) ?? false;
}
