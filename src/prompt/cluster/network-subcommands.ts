import type { ClusterNetwork, CommandOf, NetworkRole, World } from '#domain';
import { findNetworkByName, findNicOnNetwork, rows } from '#domain/selectors';
import { ok } from '#kernel';
import type { ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import { blankLine, messageLine, outputResponse, systemErrorResponse } from '../responses.ts';
import { usageErrorResponse } from './cluster-command-line.ts';
import { interfaceTable, listNetInterfaces, type NetInterface, networkTable } from './listings.ts';
import { getOptionValue, hasOption, type SubcommandCall, type SubcommandSpec } from './options.ts';
import { type PropertySpec, setsProperties, storedString } from './properties.ts';
import {
  getOrSetProperties,
  issueCommands,
  type PropertyTarget,
  propertyOptions,
} from './property-commands.ts';

type NetworkPatch = Partial<Omit<CommandOf<'setNetworkProperties'>, 'type' | 'network'>>;

/** Network roles, indexed by the value of the Role property (W-1 to W-4). */
const roles: readonly NetworkRole[] = ['disabled', 'internal', 'client', 'all'];

export const networkProperties: readonly PropertySpec<ClusterNetwork, NetworkPatch>[] = [
  { name: 'Name', format: 'string', read: (_, row) => row.name },
  { name: 'Address', format: 'string', read: (_, row) => row.subnet },
  { name: 'AddressMask', format: 'string', read: (_, row) => row.mask },
  {
    name: 'Description',
    format: 'string',
    read: (_, row) => row.description ?? '',
    write: (description: string) => ({ description }),
    usual: '',
  },
  {
    name: 'Role',
    format: 'dword',
    read: (_, row) => roles.indexOf(row.role),
    write: (value: number) => {
      const role = roles[value];
      return role === undefined ? null : { role };
    },
    usual: 3,
  },
];

/** Implements `cluster network` (C-6). */
export const networkSubcommand: SubcommandSpec = {
  options: {
    status: { spelling: 'stat[us]', value: 'none' },
    rename: { spelling: 'ren[ame]', value: 'required' },
    listInterfaces: { spelling: 'listint[erfaces]', value: 'none' },
    ...propertyOptions,
  },
  fallback: 'status',
  together: ['prop', 'priv'],
  withoutCluster: [],
  actions: {
    status: ({ world, name, ...call }) =>
      name === null
        ? outputResponse([
            messageLine('listing.allNetworks'),
            blankLine,
            networkTable(world, rows(world, 'network')),
          ])
        : withNetwork({ world, name, ...call }, (row) =>
            outputResponse([
              messageLine('listing.network', { name: row.name }),
              blankLine,
              networkTable(world, [row]),
            ]),
          ),
    rename: (call) =>
      withNetworkName(call, (network) => {
        const name = getOptionValue(call, 'rename') ?? '';
        return issueCommands([{ type: 'setNetworkProperties', network, name }], {
          opening: [messageLine('network.renaming', { name: network })],
          getOutput: (world) => networkStatusOutput(world, name),
        });
      }),
    listInterfaces: (call) =>
      call.name === null
        ? interfaceStatus(call.world, listNetInterfaces(call.world), messageLine('listing.allInterfaces'))
        : withNetwork(call, (row) =>
            interfaceStatus(
              call.world,
              listNetInterfaces(call.world).filter(({ network }) => network.id === row.id),
              messageLine('listing.interfacesOfNetwork', { name: row.name }),
            ),
          ),
    prop: (call) => handleNetworkProperties(call),
    priv: (call) => handleNetworkProperties(call),
  },
};

function withNetworkName(call: SubcommandCall, handler: (name: string) => ProgramResponse): ProgramResponse {
  if (call.name === null) return usageErrorResponse('network', 'usage.missingName');
  return handler(findNetworkByName(call.world, call.name)?.name ?? call.name);
}

function withNetwork(
  call: SubcommandCall,
  handler: (row: ClusterNetwork) => ProgramResponse,
): ProgramResponse {
  return withNetworkName(call, (name) => {
    const row = findNetworkByName(call.world, name);
    return row === undefined ? systemErrorResponse(5045) : handler(row);
  });
}

function networkStatusOutput(world: World, name: string): readonly PromptOutputItem[] {
  const row = findNetworkByName(world, name);
  return row === undefined ? [] : [blankLine, networkTable(world, [row])];
}

function handleNetworkProperties(call: SubcommandCall): ProgramResponse {
  // The engine rejects and logs an attempt to change an unknown network.
  if (call.name !== null && findNetworkByName(call.world, call.name) === undefined && setsProperties(call))
    return issueCommands([{ type: 'setNetworkProperties', network: call.name }], {});
  const toTarget = (row: ClusterNetwork): PropertyTarget<ClusterNetwork, NetworkPatch> => ({
    label: row.name,
    row,
    object: { kind: 'network', name: row.name },
    common: networkProperties,
    private: [],
    toCommands: (patch) =>
      ok(
        Object.keys(patch).length === 0
          ? []
          : [{ type: 'setNetworkProperties', network: row.name, ...patch }],
      ),
    getOutput: (world) => networkStatusOutput(world, row.name),
  });
  return call.name === null
    ? getOrSetProperties(call, rows(call.world, 'network').map(toTarget))
    : withNetwork(call, (row) => getOrSetProperties(call, [toTarget(row)]));
}

function interfaceStatus(
  world: World,
  interfaces: readonly NetInterface[],
  heading: PromptOutputItem,
): ProgramResponse {
  return outputResponse([heading, blankLine, interfaceTable(world, interfaces)]);
}

const interfaceName = ({ node, network }: NetInterface): string => `${network.name} - ${node.name}`;
const nicOf = (world: World, { node, network }: NetInterface) => findNicOnNetwork(world, node.id, network);

export const interfaceProperties: readonly PropertySpec<NetInterface, never>[] = [
  { name: 'Name', format: 'string', read: (_, row) => interfaceName(row) },
  { name: 'Node', format: 'string', read: (_, row) => row.node.name },
  { name: 'Network', format: 'string', read: (_, row) => row.network.name },
  { name: 'Adapter', format: 'string', read: (world, row) => nicOf(world, row)?.name ?? '' },
  { name: 'Address', format: 'string', read: (world, row) => nicOf(world, row)?.address ?? '' },
  storedString('Description'),
];

/** Implements `cluster netinterface` (C-7). */
export const netInterfaceSubcommand: SubcommandSpec = {
  options: {
    status: { spelling: 'stat[us]', value: 'none' },
    node: { spelling: 'node', value: 'required', addsTo: ['status', 'prop', 'priv'] },
    network: { spelling: 'net[work]', value: 'required', addsTo: ['status', 'prop', 'priv'] },
    ...propertyOptions,
  },
  fallback: 'status',
  together: ['prop', 'priv'],
  withoutCluster: [],
  actions: {
    status: (call) =>
      withMatchingInterfaces(call, (interfaces) =>
        interfaceStatus(call.world, interfaces, interfaceHeading(call, interfaces)),
      ),
    prop: (call) => handleInterfaceProperties(call),
    priv: (call) => handleInterfaceProperties(call),
  },
};

/** Calls the handler with the interfaces that match the interface or node name, `/node` and `/network`. */
function withMatchingInterfaces(
  call: SubcommandCall,
  handler: (interfaces: readonly NetInterface[]) => ProgramResponse,
): ProgramResponse {
  const matches = (wanted: string | null | undefined, name: string): boolean =>
    wanted === null || wanted === undefined || wanted.toLowerCase() === name.toLowerCase();
  const matching = listNetInterfaces(call.world).filter(
    (one) =>
      (matches(call.name, interfaceName(one)) || matches(call.name, one.node.name)) &&
      matches(getOptionValue(call, 'node'), one.node.name) &&
      matches(getOptionValue(call, 'network'), one.network.name),
  );
  return matching.length === 0 ? systemErrorResponse(5047) : handler(matching);
}

function interfaceHeading(call: SubcommandCall, [first, second]: readonly NetInterface[]): PromptOutputItem {
  const hasNode = call.name !== null || hasOption(call, 'node');
  if (first === undefined || !(hasNode || hasOption(call, 'network')))
    return messageLine('listing.allInterfaces');
  if (second === undefined) return messageLine('listing.interface', { name: interfaceName(first) });
  return hasNode
    ? messageLine('listing.interfacesOfNode', { name: first.node.name })
    : messageLine('listing.interfacesOfNetwork', { name: first.network.name });
}

function handleInterfaceProperties(call: SubcommandCall): ProgramResponse {
  return withMatchingInterfaces(call, (matching) =>
    getOrSetProperties(
      call,
      matching.map((row) => ({
        label: interfaceName(row),
        row,
        object: { kind: 'netInterface', node: row.node.name, network: row.network.name },
        common: interfaceProperties,
        private: [],
      })),
      matching.length === 1,
    ),
  );
}
