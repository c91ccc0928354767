import {
  type ClusterNetwork,
  type CommandOf,
  findNetworkByName,
  findNicOnNetwork,
  type NetworkRole,
  rows,
  type World,
} from '#domain';
import type { ProgramResponse } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  messageLine,
  outputResponse,
  systemErrorResponse,
  tryBuildCommand,
} from '../responses.ts';
import { usageErrorResponse } from './cluster-command-line.ts';
import { interfaceTable, listNetInterfaces, type NetInterface, networkTable } from './listings.ts';
import {
  getOptionValue,
  getOptionValueAndArgs,
  type SubcommandCall,
  type SubcommandSpec,
} from './options.ts';
import { type PropertySpec, parsePropertyArgs, propertyListing } from './properties.ts';

type NetworkPatch = Partial<Omit<CommandOf<'setNetworkProperties'>, 'type' | 'network'>>;

/** Network roles, indexed by the value of the Role property (W-1 to W-4). */
const roles: readonly NetworkRole[] = ['disabled', 'internal', 'client', 'all'];

const networkProperties: readonly PropertySpec<ClusterNetwork, NetworkPatch>[] = [
  { name: 'Name', kind: 'S', read: (_, row) => row.name },
  { name: 'Address', kind: 'S', read: (_, row) => row.subnet },
  { name: 'AddressMask', kind: 'S', read: (_, row) => row.mask },
  {
    name: 'Description',
    kind: 'S',
    read: (_, row) => row.description ?? '',
    write: (description: string) => ({ description }),
    usual: '',
  },
  {
    name: 'Role',
    kind: 'D',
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
    prop: { spelling: 'prop[erties]', value: 'optional', words: true },
    priv: { spelling: 'priv[properties]', value: 'optional', words: true },
  },
  fallback: 'status',
  together: [],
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
        return change(network, { name }, 'network.renaming');
      }),
    listInterfaces: (call) =>
      withNetwork(call, (row) =>
        outputResponse([
          messageLine('listing.interfacesOfNetwork', { name: row.name }),
          blankLine,
          interfaceTable(
            call.world,
            listNetInterfaces(call.world).filter(({ network }) => network.id === row.id),
          ),
        ]),
      ),
    prop: (call) => getOrSetProperties(call, networkProperties, 'prop'),
    priv: (call) => getOrSetProperties(call, [], 'priv'),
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

function change(
  network: string,
  patch: NetworkPatch,
  opening: 'network.renaming' | 'network.setting',
): ProgramResponse {
  const command = tryBuildCommand({ type: 'setNetworkProperties', network, ...patch });
  if (command === null) return systemErrorResponse(87);
  return commandResponse({
    commands: [command],
    opening: [messageLine(opening, { name: network })],
    getOutput: (world) => {
      const row = findNetworkByName(world, patch.name ?? network);
      return row === undefined ? [] : [blankLine, networkTable(world, [row])];
    },
  });
}

function getOrSetProperties(
  call: SubcommandCall,
  known: typeof networkProperties,
  option: string,
): ProgramResponse {
  return withNetworkName(call, (name) => {
    const read = parsePropertyArgs(getOptionValueAndArgs(call, option), known);
    if (!read.ok) return read.error;
    const { patches, shown } = read.value;
    if (patches.length > 0) return change(name, Object.assign({}, ...patches), 'network.setting');
    return withNetwork(call, (row) => propertyListing(call.world, known, [{ label: row.name, row }], shown));
  });
}

const interfaceName = ({ node, network }: NetInterface): string => `${network.name} - ${node.name}`;
const nicOf = (world: World, { node, network }: NetInterface) => findNicOnNetwork(world, node.id, network);

const interfaceProperties: readonly PropertySpec<NetInterface, never>[] = [
  { name: 'Name', kind: 'S', read: (_, row) => interfaceName(row) },
  { name: 'Node', kind: 'S', read: (_, row) => row.node.name },
  { name: 'Network', kind: 'S', read: (_, row) => row.network.name },
  { name: 'Adapter', kind: 'S', read: (world, row) => nicOf(world, row)?.name ?? '' },
  { name: 'Address', kind: 'S', read: (world, row) => nicOf(world, row)?.address ?? '' },
  { name: 'Description', kind: 'S', read: () => '' },
];

/** Implements `cluster netinterface` (C-7). */
export const netInterfaceSubcommand: SubcommandSpec = {
  options: {
    status: { spelling: 'stat[us]', value: 'none' },
    node: { spelling: 'node', value: 'required', addsTo: ['status', 'prop', 'priv'] },
    network: { spelling: 'net[work]', value: 'required', addsTo: ['status', 'prop', 'priv'] },
    prop: { spelling: 'prop[erties]', value: 'optional', words: true },
    priv: { spelling: 'priv[properties]', value: 'optional', words: true },
  },
  fallback: 'status',
  together: [],
  withoutCluster: [],
  actions: {
    status: (call) =>
      withMatchingInterfaces(call, (interfaces) =>
        outputResponse([
          messageLine('listing.allInterfaces'),
          blankLine,
          interfaceTable(call.world, interfaces),
        ]),
      ),
    prop: (call) => interfaceListing(call, interfaceProperties, 'prop'),
    priv: (call) => interfaceListing(call, [], 'priv'),
  },
};

/** Calls the handler with the interfaces that match the name, `/node` and `/network` filters. */
function withMatchingInterfaces(
  call: SubcommandCall,
  handler: (interfaces: readonly NetInterface[]) => ProgramResponse,
): ProgramResponse {
  const matches = (wanted: string | null | undefined, name: string): boolean =>
    wanted === null || wanted === undefined || wanted.toLowerCase() === name.toLowerCase();
  const matching = listNetInterfaces(call.world).filter(
    (one) =>
      matches(call.name, interfaceName(one)) &&
      matches(getOptionValue(call, 'node'), one.node.name) &&
      matches(getOptionValue(call, 'network'), one.network.name),
  );
  return matching.length === 0 ? systemErrorResponse(5047) : handler(matching);
}

function interfaceListing(
  call: SubcommandCall,
  known: typeof interfaceProperties,
  option: string,
): ProgramResponse {
  const read = parsePropertyArgs(getOptionValueAndArgs(call, option), known);
  if (!read.ok) return read.error;
  const { shown } = read.value;
  return withMatchingInterfaces(call, (matching) =>
    propertyListing(
      call.world,
      known,
      matching.map((row) => ({ label: interfaceName(row), row })),
      shown,
    ),
  );
}
