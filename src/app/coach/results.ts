import type { Command, CommandOf, CommandType, PortId, World } from '#domain';
import {
  accounts,
  computerOn,
  deviceStatus,
  groupNamed,
  groupState,
  members,
  nodeNamed,
  resourceState,
  rows,
} from '#domain/selectors';

/**
 * Tests whether a command's result already exists. `before` lists the reference commands up to and including
 * this one, so that repeated commands can be counted.
 */
type IsThere<T extends CommandType> = (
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

const results: { readonly [T in CommandType]?: IsThere<T> } = {
  connectCable: (world, command, before) => {
    const wanted = new Set(
      before.flatMap((one) =>
        one.type === 'connectCable' && pairOf(one) === pairOf(command) ? [one.from] : [],
      ),
    );
    const there = rows(world, 'cable').filter((cable) => pairOf(cable) === pairOf(command));
    return there.length >= wanted.size;
  },
  pressPowerButton: (world, { device }) => {
    const row = rows(world, 'device').find(({ name }) => name === device);
    const node = row === undefined ? undefined : computerOn(world, row.id);
    const status = row === undefined ? 'off' : deviceStatus(world, row.id);
    return node === undefined ? status === 'on' : status !== 'off' && status !== 'noPower';
  },
  configureConnection: (world, { node, address }) => {
    const computer = nodeNamed(world, node);
    return rows(world, 'nic').some((nic) => nic.node === computer?.id && nic.address === address);
  },
  initialiseDisk: (world, { disk }) =>
    rows(world, 'disk').some((row) => row.number === disk && row.initialised),
  formatVolume: (world, { disk }) =>
    rows(world, 'disk').some((row) => row.number === disk && row.volume !== null),
  createUser: (world, { name }) => world.cluster !== null || accounts(world).some((one) => one.name === name),
  createCluster: (world) => world.cluster !== null,
  addNode: (world, { node }) => members(world).some(({ name }) => name === node),
  createGroup: (world, { group }) => groupNamed(world, group) !== undefined,
  createResource: (world, { resourceType }, before) => {
    const there = rows(world, 'resource').filter((row) => row.resourceType === resourceType);
    const core = { 'IP Address': 1, 'Network Name': 1 }[resourceType as string] ?? 0;
    return there.length - core >= before.filter(sameType(resourceType)).length;
  },
  changeResourceGroup: (world, { resource, group }) => {
    const row = rows(world, 'resource').find(({ name }) => name === resource);
    return row !== undefined && row.group === groupNamed(world, group)?.id;
  },
  onlineResource: (world, { resource }) => {
    const row = rows(world, 'resource').find(({ name }) => name === resource);
    return row !== undefined && resourceState(world, row.id) === 'Online';
  },
  onlineGroup: (world, { group }) => {
    const row = groupNamed(world, group);
    return row !== undefined && groupState(world, row) === 'Online';
  },
  installWindowsComponents: (world, { node, components }) => {
    const installed = nodeNamed(world, node)?.windowsComponents ?? [];
    return components.every((one) => installed.includes(one));
  },
  installExchange: (world, { node }) => nodeNamed(world, node)?.exchange !== null,
};

/** Whether a command's result already exists. False for command types that have no check. */
export function isThere(world: World, command: Command, before: readonly Command[]): boolean {
  const test = results[command.type] as IsThere<CommandType> | undefined;
  return test?.(world, command as never, before) ?? false;
}
