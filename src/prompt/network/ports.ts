import type {
  ComputerNode,
  ExchangeVirtualServer,
  MailProtocol,
  NodeId,
  ResourceTypeName,
  World,
} from '#domain';
import {
  findEvsResource,
  findLearnedHost,
  findNicOnNetwork,
  getEvsIpAddress,
  isNodeOperational,
  mailProtocols,
  protocolSettings,
  resourceState,
  resourceTypeByProtocol,
  rows,
  runningProcesses,
  sameName,
  trafficSharesForPort,
} from '#domain/selectors';
import { ANY_ADDRESS, clusterAddressesOn } from './addresses.ts';
import { findTrafficOnPort } from './firewall.ts';
import { listNetworkHosts, type NetworkHost } from './hosts.ts';
import {
  canReachHost,
  findRespondingHost,
  getClientPosition,
  listWorkingNics,
  type Sender,
} from './reachability.ts';

/** A socket that waits for connections or datagrams. */
export interface Listener {
  readonly transport: 'TCP' | 'UDP';
  readonly address: string;
  readonly port: number;
  /** The executable that owns the socket. */
  readonly image: string;
  /** The text protocol that the socket speaks, if any. */
  readonly protocol?: MailProtocol;
  readonly evs?: ExchangeVirtualServer;
  /** Whether the process accepts connections but never answers. */
  readonly isHung?: boolean;
}

export const portByProtocol: Readonly<Record<MailProtocol, number>> = {
  smtp: 25,
  http: 80,
  pop3: 110,
  imap4: 143,
};
const HTTPS_PORT = 443;
const DNS_PORT = 53;
/** The UDP port for cluster heartbeats (W-5). */
const HEARTBEAT_PORT = 3343;
/** The RPC port that the Information Store obtains when it starts [SIM]. */
export const STORE_RPC_PORT = 1225;

const tcp = (address: string, port: number, image: string): Listener => ({
  transport: 'TCP',
  address,
  port,
  image,
});
const udp = (address: string, port: number, image: string): Listener => ({
  ...tcp(address, port, image),
  transport: 'UDP',
});

/** The Exchange resources that listen on a port without speaking a text protocol. */
const binaryServices: readonly (readonly [ResourceTypeName, number, string])[] = [
  ['Microsoft Exchange Message Transfer Agent', 102, 'emsmta.exe'],
  ['Microsoft Exchange Routing Service', 691, 'inetinfo.exe'],
  ['Microsoft Exchange Information Store', STORE_RPC_PORT, 'store.exe'],
];

/** The open TCP ports of the hosts that are not simulated in detail. */
const fixedPorts: Readonly<Partial<Record<NetworkHost['kind'], readonly number[]>>> = {
  controller: [DNS_PORT, 88, 135, 139, 389, 445, 464, 3268],
  foreign: [135, 139, 445],
  storage: [3260],
};

function evsListeners(world: World, node: ComputerNode, evs: ExchangeVirtualServer): readonly Listener[] {
  const address = getEvsIpAddress(world, evs);
  const whileOnline = (type: ResourceTypeName, listeners: readonly Listener[]): readonly Listener[] => {
    const resource = findEvsResource(world, evs, type);
    const ailment = resource?.ailment?.kind;
    if (resource === undefined || resourceState(world, resource.id) !== 'Online' || ailment === 'crashed')
      return [];
    return listeners.map((listener) => ({ ...listener, evs, isHung: ailment === 'hung' }));
  };
  return [
    ...mailProtocols.flatMap((protocol) => {
      const bound = protocolSettings(evs, protocol).unassigned === true ? ANY_ADDRESS : address; // E-74
      const isHttp = protocol === 'http';
      return whileOnline(resourceTypeByProtocol[protocol], [
        { ...tcp(bound, portByProtocol[protocol], isHttp ? 'System' : 'inetinfo.exe'), protocol },
        ...(isHttp && node.webCertificate === true ? [tcp(bound, HTTPS_PORT, 'System')] : []), // E-75
      ]);
    }),
    ...binaryServices.flatMap(([type, port, image]) => whileOnline(type, [tcp(address, port, image)])),
  ];
}

export const isFrontEndServer = (world: World, { name }: ComputerNode): boolean =>
  world.frontEnds?.some((frontEnd) => sameName(frontEnd, name)) === true;

/** Returns the default website's listeners. A hung web service keeps its ports open (B-21). */
function webListeners(world: World, node: ComputerNode): readonly Listener[] {
  const isFrontEnd = isFrontEndServer(world, node);
  if (!isFrontEnd && (node.clusterMember || !node.windowsComponents.includes('www'))) return [];
  const listeners: readonly Listener[] = [
    { ...tcp(ANY_ADDRESS, portByProtocol.http, 'System'), protocol: 'http' },
    ...(isFrontEnd || node.webCertificate === true ? [tcp(ANY_ADDRESS, HTTPS_PORT, 'System')] : []),
  ];
  return listeners.map((listener) => ({ ...listener, isHung: node.webHung === true }));
}

/** Returns the Cluster service's heartbeat sockets, one on each network that carries heartbeats (W-2, W-5). */
function heartbeatListeners(world: World, node: ComputerNode): readonly Listener[] {
  if (!runningProcesses(world, node).some(({ image }) => image === 'clussvc.exe')) return [];
  const working = listWorkingNics(world, node);
  return rows(world, 'network').flatMap((network) => {
    const nic = findNicOnNetwork(world, node.id, network);
    const isUsed = network.role !== 'disabled' && network.role !== 'client';
    return isUsed && nic !== undefined && working.includes(nic)
      ? [udp(nic.address, HEARTBEAT_PORT, 'clussvc.exe')]
      : [];
  });
}

/** Lists the sockets on which a server listens. */
export function listListeners(world: World, node: ComputerNode): readonly Listener[] {
  const netbiosAddresses = [
    ...listWorkingNics(world, node).filter(({ netbios }) => netbios),
    ...clusterAddressesOn(world, node).filter(({ resource }) => resource.parameters.enableNetbios !== false),
  ];
  const hosted = isNodeOperational(world, node.id)
    ? rows(world, 'evs').filter(({ group }) => world.entities.group[group]?.owner === node.id)
    : [];
  return [
    tcp(ANY_ADDRESS, 135, 'svchost.exe'),
    tcp(ANY_ADDRESS, 445, 'System'),
    udp(ANY_ADDRESS, 445, 'System'),
    ...netbiosAddresses.flatMap(({ address }) => [
      tcp(address, 139, 'System'),
      udp(address, 137, 'System'),
      udp(address, 138, 'System'),
    ]),
    ...heartbeatListeners(world, node),
    ...webListeners(world, node),
    ...hosted.flatMap((evs) => evsListeners(world, node, evs)),
  ];
}

/**
 * Returns the NLB host that receives a client's connections to a port. Clients are spread by load weight,
 * and each client keeps its host until the cluster converges again (B-14). If the switch has learned one
 * host's port, the clients of the other hosts reach none (J-4).
 */
export function chooseNlbHost(world: World, port: number, client: number): NodeId | undefined {
  if (world.nlb === undefined) return undefined;
  const shares = trafficSharesForPort(world.nlb, port);
  let position = getClientPosition(client) * shares.reduce((sum, { weight }) => sum + weight, 0);
  const chosen = shares.find(({ weight }) => {
    position -= weight;
    return position < 0;
  })?.node;
  return chosen === (findLearnedHost(world, world.nlb) ?? chosen) ? chosen : undefined;
}

/** Returns the host that handles a connection. NLB passes traffic from outside the cluster to one host. */
function findHostForPort(world: World, from: Sender, address: string, port: number): NetworkHost | undefined {
  const first = findRespondingHost(world, from, address, findTrafficOnPort(port));
  if (first?.kind !== 'nlb' || (from.kind === 'server' && first.node?.id === from.node.id)) return first;
  const client = from.kind === 'workstation' ? from.user : rows(world, 'node').indexOf(from.node) + 1;
  const chosen = chooseNlbHost(world, port, client);
  return listNetworkHosts(world).find(
    (host) => host.address === address && host.node?.id === chosen && canReachHost(world, from, host),
  );
}

/** An open TCP connection. */
export interface Connection {
  readonly host: NetworkHost;
  readonly listener: Listener;
}

/** Opens a TCP connection. Returns null if no host answers or the port is closed. */
export function connectTcp(world: World, from: Sender, address: string, port: number): Connection | null {
  const host = findHostForPort(world, from, address, port);
  if (host === undefined) return null;
  if (port === DNS_PORT && world.surroundings.dnsServerDown === true) return null; // I-27
  const listeners =
    host.node === undefined
      ? (fixedPorts[host.kind] ?? []).map((open) => tcp(ANY_ADDRESS, open, 'System'))
      : listListeners(world, host.node);
  const onPort = listeners.filter((one) => one.transport === 'TCP' && one.port === port);
  const listener =
    onPort.find((one) => one.address === address) ?? onPort.find((one) => one.address === ANY_ADDRESS);
  return listener === undefined ? null : { host, listener };
}
