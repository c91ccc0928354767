import type { Command, ComputerNode, Device, PortId, World } from '#domain';
import {
  canReachDomainController,
  findDeviceByName,
  findNodeByName,
  findPart,
  isRunningAsClusterMember,
  isWindowsRunning,
  listClusterNodes,
  rows,
} from '#domain/selectors';

/** Lists the nodes whose Cluster service accepts connections from the cluster tools. */
export const listActiveMembers = (world: World): readonly ComputerNode[] =>
  listClusterNodes(world).filter(
    ({ id }) => isWindowsRunning(world, id) && isRunningAsClusterMember(world, id),
  );

/** Returns a server from which to manage the cluster or the domain. It is `preferred` if that is an active member. */
export function findAdminNode(world: World, preferred?: string): string {
  const members = listActiveMembers(world);
  const computers = [...listClusterNodes(world), ...rows(world, 'node')];
  const node =
    members.find(({ name }) => name === preferred) ??
    members[0] ??
    computers.find(({ id }) => isWindowsRunning(world, id)) ??
    computers[0];
  return node?.name ?? '';
}

/** Lists the servers on which the consoles for Active Directory work, the cluster's nodes first. */
export const listDirectoryClients = (world: World): readonly string[] =>
  [...listActiveMembers(world), ...rows(world, 'node')].flatMap(({ id, name, domain }) =>
    domain !== null && isWindowsRunning(world, id) && canReachDomainController(world, id) ? name : [],
  );

/** Returns the server on which a command takes effect, or any suitable one if the command names none. */
export const findOwnNode = (world: World, command: Command): string =>
  ('node' in command ? command.node : undefined) ?? findAdminNode(world);

export function findConnection(
  world: World,
  { node, adapter }: { readonly node: string; readonly adapter: string },
) {
  const computer = findNodeByName(world, node);
  return rows(world, 'nic').find((row) => row.node === computer?.id && row.port.endsWith(`/${adapter}`));
}

const findDeviceAt = (world: World, port: PortId): Device | undefined =>
  rows(world, 'device').find(({ ports }) => ports.includes(port));

/** Returns the devices at the ends of a cable, beginning with the one that draws power or with the server. */
export function listCableEnds(world: World, from: PortId, to: PortId): readonly (Device | undefined)[] {
  const ends = [from, to].map((port) => findDeviceAt(world, port));
  const isReversed =
    world.entities.port[from]?.portKind === 'outlet' ||
    (ends[0]?.deviceKind !== 'server' && ends[1]?.deviceKind === 'server');
  return isReversed ? ends.toReversed() : ends;
}

/** Returns the device on which a hardware command acts. */
export function findCommandDevice(world: World, command: Command): Device | undefined {
  const { device } = world.entities;
  if (command.type === 'connectCable') return listCableEnds(world, command.from, command.to)[0];
  if ('device' in command) return findDeviceByName(world, command.device);
  if ('array' in command) return findDeviceByName(world, command.array);
  if ('port' in command) return findDeviceAt(world, command.port as PortId);
  if ('part' in command) return device[findPart(world, command.part)?.device ?? 'dev:'];
  if ('node' in command) return device[findNodeByName(world, command.node ?? '')?.device ?? 'dev:'];
  const disk =
    'disk' in command ? rows(world, 'disk').find(({ number }) => number === command.disk) : undefined;
  return device[disk?.array ?? 'dev:'];
}
