import type { ComputerNode } from '#domain';
import { nicHasLink, nicsInBindingOrder } from '#domain/selectors';
import { clusterAddressesOn } from '../../network/addresses.ts';
import { macAddressOf } from '../../network/hosts.ts';
import { resolveHostName } from '../../network/names.ts';
import { connectTcp } from '../../network/ports.ts';
import { findSender, sendEchoRequest } from '../../network/reachability.ts';
import { messageLine } from '../../responses.ts';
import { requireValue } from '../binding.ts';
import type { CmdletCall, CmdletSpec, PipelineData } from '../cmdlet-spec.ts';
import { createError, formatWarning, ScriptError } from '../messages.ts';
import { emit, isSilent } from '../runtime/context.ts';
import type { Task } from '../runtime/runtime.ts';
import {
  clusterParameter,
  computerParameter,
  createNameParameter,
  createReader,
  readComputers,
  selectByName,
  suggestNames,
} from '../targets.ts';
import { toInteger, toText } from '../values/convert.ts';
import { isLike } from '../values/patterns.ts';
import { createObject, type PsObject } from '../values/values.ts';
import { sessionParameter } from './storage-cmdlets.ts';

const MAX_PINGS = 100;
const commonPorts = { HTTP: 80, RDP: 3389, SMB: 445 };

const matchesAny = (object: PsObject, property: string, patterns: readonly string[] = ['*']): boolean =>
  patterns.some((pattern) => isLike(toText(object.get(property) ?? null), pattern));

function getInterfaces(call: CmdletCall): PipelineData {
  const { Node, Network } = call.args;
  const { objects } = createReader('ClusterNetworkInterface')(call);
  return {
    objects: objects.filter(
      (one) =>
        one instanceof ScriptError || (matchesAny(one, 'Node', Node) && matchesAny(one, 'Network', Network)),
    ),
  };
}

function readAdapters({ world, args }: CmdletCall, node: ComputerNode) {
  const adapters = nicsInBindingOrder(world, node).map((nic, index) => {
    const Status = nic.disabled ? 'Disabled' : nicHasLink(world, nic) ? 'Up' : 'Disconnected';
    return createObject(
      'NetAdapter',
      { Name: nic.name, ifIndex: index + 2, Status, MacAddress: macAddressOf(world, nic).toUpperCase() },
      { text: nic.name },
    );
  });
  return selectByName(adapters, args.Name, 'Get-NetAdapter');
}

const countPrefixBits = (mask: string): number =>
  mask.split('.').reduce((bits, part) => bits + Number(part).toString(2).replaceAll('0', '').length, 0);

function readAddresses({ world, args }: CmdletCall, node: ComputerNode) {
  const addresses = nicsInBindingOrder(world, node).flatMap((nic, index) =>
    [
      nic,
      ...(nic.moreAddresses ?? []),
      ...clusterAddressesOn(world, node).filter((one) => one.nic.id === nic.id),
    ]
      .filter(({ address }) => address !== '')
      .map(({ address, mask }) =>
        createObject(
          'NetIPAddress',
          {
            IPAddress: address,
            InterfaceIndex: index + 2,
            InterfaceAlias: nic.name,
            AddressFamily: 'IPv4',
            PrefixLength: countPrefixBits(mask),
          },
          { text: address },
        ),
      ),
  );
  const selected = addresses.filter((one) => matchesAny(one, 'InterfaceAlias', args.InterfaceAlias));
  return selectByName(selected, args.IPAddress, 'Get-NetIPAddress', ['IPAddress']);
}

function probe({ world, at }: CmdletCall, host: string) {
  const from = findSender(world, at);
  const address = (from && resolveHostName(world, from, host)) ?? null;
  const isResolved = from !== undefined && address !== null;
  return {
    address,
    replies: isResolved && sendEchoRequest(world, from, address) === 'replies',
    accepts: (port: number) => isResolved && connectTcp(world, from, address, port) !== null,
  };
}

function testConnection(call: CmdletCall): PipelineData {
  const length = toInteger(call.values.Count ?? 4, 1, MAX_PINGS);
  const objects = (call.args.ComputerName ?? []).flatMap((name): PipelineObjects => {
    const { address, replies } = probe(call, name);
    if (call.args.Quiet) return [replies];
    if (!replies) return [createError(address === null ? 'unresolved' : 'noReply', { name })];
    const reply = {
      Source: call.at.node,
      Destination: name,
      IPV4Address: address,
      ResponseTime: 0,
      Address: name,
      StatusCode: 0,
    };
    return Array.from({ length }, () =>
      createObject('PingStatus', reply, { view: Object.keys(reply).slice(0, 4) }),
    );
  });
  return { objects };
}

type PipelineObjects = Extract<PipelineData, { objects: unknown }>['objects'];

function* testNetConnection(call: CmdletCall): Task {
  const { args, values, context, reader } = call;
  const name = requireValue(args, 'ComputerName');
  const { address, replies, accepts } = probe(call, name);
  const port =
    Object.entries(commonPorts).find(([key]) => key === args.CommonTCPPort?.[0])?.[1] ?? values.Port;
  const isOpen = port !== undefined && accepts(toInteger(port, 1, 65_535));
  const succeeded = port === undefined ? replies : isOpen;
  const problem = address === null ? 'unresolved' : port === undefined ? 'noReply' : 'portClosed';
  if (!succeeded && !isSilent(call.warningAction))
    context.runtime.print(
      formatWarning(reader, messageLine(`powershell:error.${problem}`, { name, port: toText(port ?? null) })),
    );
  const result = {
    ComputerName: name,
    RemoteAddress: address,
    RemotePort: port ?? 0,
    PingSucceeded: replies,
    TcpTestSucceeded: isOpen,
  };
  yield* emit(
    context,
    args.InformationLevel?.[0] === 'Quiet' ? succeeded : createObject('TestNetConnectionResult', result),
  );
}

export const networkCmdlets: readonly CmdletSpec[] = [
  {
    name: 'Get-ClusterNetwork',
    parameters: [createNameParameter('ClusterNetwork'), clusterParameter],
    inputs: ['Cluster'],
    output: 'ClusterNetwork',
    examples: ['Get-ClusterNetwork | Format-Table Name, State, Role, Address'],
    read: createReader('ClusterNetwork'),
  },
  {
    name: 'Get-ClusterNetworkInterface',
    parameters: [
      createNameParameter('ClusterNetworkInterface'),
      { name: 'Node', type: 'list', suggest: suggestNames('ClusterNode') },
      { name: 'Network', type: 'list', suggest: suggestNames('ClusterNetwork') },
      clusterParameter,
    ],
    inputs: ['Cluster', 'ClusterNode', 'ClusterNetwork'],
    output: 'ClusterNetworkInterface',
    examples: ['Get-ClusterNetworkInterface -Node NODE2'],
    read: getInterfaces,
  },
  {
    name: 'Get-NetAdapter',
    parameters: [
      { name: 'Name', type: 'list', isPositional: true, aliases: ['ifAlias', 'InterfaceAlias'] },
      { name: 'Physical', type: 'switch' },
      sessionParameter,
    ],
    omittedParameters: ['InterfaceDescription', 'InterfaceIndex', 'IncludeHidden'],
    worksWithoutCluster: true,
    examples: ['Get-NetAdapter | Where-Object Status -ne Up'],
    read: (call) => readComputers(call, (node) => readAdapters(call, node)),
  },
  {
    name: 'Get-NetIPAddress',
    parameters: [
      { name: 'IPAddress', type: 'list', isPositional: true, aliases: ['LocalAddress'] },
      { name: 'InterfaceAlias', type: 'list', aliases: ['ifAlias'] },
      { name: 'AddressFamily', type: 'string', choices: ['IPv4'] },
      sessionParameter,
    ],
    omittedParameters: ['InterfaceIndex', 'PrefixOrigin', 'AddressState'],
    worksWithoutCluster: true,
    examples: ['Get-NetIPAddress | Format-Table InterfaceAlias, IPAddress'],
    read: (call) => readComputers(call, (node) => readAddresses(call, node)),
  },
  {
    name: 'Test-Connection',
    parameters: [
      {
        ...computerParameter,
        isPositional: true,
        isRequired: true,
        aliases: ['cn', 'IPAddress', '__SERVER', 'Server', 'Destination'],
      },
      { name: 'Count', type: 'number' },
      { name: 'Quiet', type: 'switch' },
    ],
    omittedParameters: ['Source', 'BufferSize', 'Delay', 'TimeToLive', 'AsJob'],
    omittedPosition: 'Source',
    worksWithoutCluster: true,
    examples: ['Test-Connection NODE2 -Count 1 -Quiet'],
    read: testConnection,
  },
  {
    name: 'Test-NetConnection',
    aliases: ['tnc'],
    parameters: [
      {
        ...computerParameter,
        type: 'string',
        isPositional: true,
        isRequired: true,
        aliases: ['cn', 'RemoteAddress'],
      },
      { name: 'CommonTCPPort', type: 'string', isPositional: true, choices: Object.keys(commonPorts) },
      { name: 'Port', type: 'number', aliases: ['RemotePort'] },
      { name: 'InformationLevel', type: 'string', choices: ['Quiet', 'Detailed'] },
    ],
    omittedParameters: ['TraceRoute', 'Hops', 'DiagnoseRouting'],
    worksWithoutCluster: true,
    examples: ['Test-NetConnection MGMT1 -Port 445'],
    run: testNetConnection,
  },
];
