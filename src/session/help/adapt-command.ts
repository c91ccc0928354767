import type { Command, CommandOf, PortId, World } from '#domain';
import {
  findAccountByName,
  findCableAtPort,
  findClusterServiceAccount,
  findEvsByName,
  findGroupByName,
  findNicOnNetwork,
  findResourceByName,
  getHostName,
  listClusterNodes,
  listDevicePorts,
  rows,
} from '#domain/selectors';
import { findStoreTarget } from '../repairs/restore-service.ts';

/** Adapts a reference command to the free ports, and to the names and passwords that the trainee chose. */
export function adaptCommand(world: World, template: Command, names: ReadonlyMap<string, string>): Command {
  const command = withOwnNames(world, template, names);
  if (command.type === 'connectCable') return withFreePorts(world, command);
  if (command.type === 'createResource') return withMatchingNetwork(world, command);
  if (command.type === 'createCluster' || command.type === 'addNode') {
    const account =
      'account' in command ? findAccountByName(world, command.account) : findClusterServiceAccount(world);
    return { ...command, password: account?.password ?? command.password };
  }
  // The files of a virtual server are on whichever node hosts it.
  const evs = 'path' in command && 'server' in command ? findEvsByName(world, command.server) : undefined;
  return evs === undefined ? command : ({ ...command, node: getHostName(world, evs) } as Command);
}

/** The fields that refer to an existing group, resource, account or store. */
const REFERENCES = ['group', 'resource', 'dependsOn', 'account', 'store', 'toStore'];

function withOwnNames(world: World, command: Command, names: ReadonlyMap<string, string>): Command {
  const exists = (name: string) =>
    findStoreTarget(world, name) !== undefined ||
    (findGroupByName(world, name) ?? findResourceByName(world, name) ?? findAccountByName(world, name)) !==
      undefined;
  const rename = (name: string): string => {
    const own = names.get(name);
    return own !== undefined && exists(own) && !exists(name) ? own : name;
  };
  const fields = Object.entries(command).map(([key, value]) => {
    if (!REFERENCES.includes(key)) return [key, value];
    return [key, Array.isArray(value) ? value.map(rename) : rename(String(value))];
  });
  return Object.fromEntries(fields);
}

/** Selects the network by address, because the trainee may have named it differently. */
function withMatchingNetwork(world: World, command: CommandOf<'createResource'>): Command {
  const { address } = command.parameters as { readonly address?: string };
  const [first] = listClusterNodes(world);
  if (address === undefined || first === undefined) return command;
  const [part] = address.split('.');
  const network = rows(world, 'network').find((row) =>
    findNicOnNetwork(world, first.id, row)?.address.startsWith(`${part}.`),
  );
  if (network === undefined) return command;
  return { ...command, parameters: { ...command.parameters, network: network.name } };
}

/** Substitutes a free port of the same kind if the solution's port is in use. */
function withFreePorts(world: World, command: CommandOf<'connectCable'>): Command {
  const free = (wanted: PortId): PortId => {
    const port = world.entities.port[wanted];
    const device = port === undefined ? undefined : world.entities.device[port.device];
    if (port === undefined || device === undefined || findCableAtPort(world, wanted) === undefined)
      return wanted;
    const others = listDevicePorts(world, device).filter(
      ({ id, portKind }) => portKind === port.portKind && findCableAtPort(world, id) === undefined,
    );
    return others[0]?.id ?? wanted;
  };
  return { ...command, from: free(command.from), to: free(command.to) };
}
