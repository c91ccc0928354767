import type { Generation } from '#domain';
import { sizeToMb } from '../units.ts';
import type { ClusterDescription } from './description-schema.ts';
import { createAddressPool, isHostAddress, overlaps, parseSubnet, type Subnet } from './subnet.ts';

export interface NamedHost {
  readonly name: string;
  readonly address: string;
}

export interface DescribedNode extends NamedHost {
  /** Empty without a heartbeat network. */
  readonly heartbeatAddress: string;
  readonly site?: string | undefined;
}

/** An Exchange Virtual Server or a file server role. */
export interface DescribedService extends NamedHost {
  readonly users: number;
  /** The first one hosts the service. */
  readonly preferredOwners: readonly [string, ...string[]];
  /** An empty list means all nodes. */
  readonly possibleOwners: readonly string[];
}

/** A description with all of its defaults. */
export interface DescribedCluster {
  readonly generation: Generation;
  readonly domain: string;
  readonly netbiosName: string;
  readonly subnet: Subnet;
  readonly gateway: string;
  readonly heartbeat: Subnet | null;
  /** Each is also a DNS server. */
  readonly controllers: readonly NamedHost[];
  readonly cluster: NamedHost;
  readonly quorum: NonNullable<NonNullable<ClusterDescription['cluster']>['quorum']>;
  /** The Cluster service account of a 2003 cluster. */
  readonly account: string;
  readonly nodes: readonly DescribedNode[];
  readonly services: readonly DescribedService[];
  readonly redundancy: Readonly<Record<'powerFeeds' | 'storagePaths' | 'switches', number>>;
  readonly frontEnds: readonly NamedHost[];
  /** The NLB cluster of the front-end servers, if there are any. */
  readonly nlb: NamedHost | null;
  /** The Exchange service pack, or 0. */
  readonly servicePack: number;
  /** The size of each virtual server's log drive, if it has one. It is then also backed up every night. */
  readonly logDriveMb: number | null;
}

/** The defaults are those of the course's levels. */
const defaultNames = {
  '2003': { cluster: 'MAILCLUS', service: 'EVS' },
  current: { cluster: 'FILECLUS', service: 'FS' },
} as const;
const DEFAULT_SUBNET = parseSubnet('10.1.0.0/16') as Subnet;
const DEFAULT_HEARTBEATS = ['192.168.10.0/24', '10.10.10.0/24'].map((text) => parseSubnet(text) as Subnet);
const DEFAULT_USERS = 300;
/** The host number that the first of each kind gets if it is free. */
const firstHosts = { gateway: 1, controller: 10, node: 21, cluster: 30, service: 31, nlb: 50, frontEnd: 51 };

export const getDefaultServiceName = (index: number, generation: Generation = '2003'): string =>
  `${defaultNames[generation].service}${index + 1}`;

/** Returns the subnet that is stated, or else the default one or the /24 that the first given address is in. */
function selectSubnet(stated: string | undefined, given: readonly (string | undefined)[], usual: Subnet) {
  const [first] = given.filter((address) => address !== undefined);
  const derived = first === undefined || isHostAddress(usual, first) ? usual.text : `${first}/24`;
  return parseSubnet(stated ?? derived) ?? usual;
}

function completeHeartbeat({ heartbeat, nodes }: ClusterDescription, subnet: Subnet): Subnet | null {
  if (heartbeat?.toLowerCase() === 'none') return null;
  const usual = DEFAULT_HEARTBEATS.find((one) => !overlaps(one, subnet)) as Subnet;
  return selectSubnet(
    heartbeat,
    nodes.map(({ heartbeatAddress }) => heartbeatAddress),
    usual,
  );
}

/** A service without `owners` gets the node that hosts the fewest, and can run on any node. */
function listOwners(services: NonNullable<ClusterDescription['services']>, nodes: readonly string[]) {
  const stated = services.map(({ owners }) => owners);
  const hosts = stated.map((owners) => owners?.[0]);
  const countHosted = (node: string) => hosts.filter((host) => host === node).length;
  for (const index of hosts.keys())
    hosts[index] ??= nodes.toSorted((a, b) => countHosted(a) - countHosted(b))[0];
  const standby = nodes.filter((node) => countHosted(node) === 0);
  return stated.map((owners, index) => ({
    preferredOwners: [hosts[index] ?? '', ...(owners?.slice(1) ?? standby)] as const,
    possibleOwners: owners === undefined || nodes.every((node) => owners.includes(node)) ? [] : owners,
  }));
}

/** Derives everything that a description leaves out. It accepts a description that has errors. */
export function completeDescription(description: ClusterDescription): DescribedCluster {
  const { generation = '2003', network = {}, cluster = {}, nodes, frontEnds = [], logDrive } = description;
  const { controllers = [{ name: 'DC1' }], services = [{ name: getDefaultServiceName(0, generation) }] } =
    description;
  const domain = (description.domain ?? 'corp.example').toLowerCase();
  const given = [
    ...[nodes, cluster, services, controllers, frontEnds].flat().map(({ address }) => address),
    network.gateway,
  ];
  const subnet = selectSubnet(network.subnet, given, DEFAULT_SUBNET);
  const heartbeat = completeHeartbeat(description, subnet);
  const takeAddress = createAddressPool(subnet, given);
  const takeHeartbeat =
    heartbeat &&
    createAddressPool(
      heartbeat,
      nodes.map(({ heartbeatAddress }) => heartbeatAddress),
    );
  const toHost =
    (kind: keyof typeof firstHosts) =>
    ({ name, address }: { name: string; address?: string | undefined }, index = 0): NamedHost => ({
      name,
      address: address ?? takeAddress(firstHosts[kind] + index),
    });
  const owners = listOwners(
    services,
    nodes.map(({ name }) => name),
  );
  // A site is spelled as on its first node.
  const findSite = (site = '') => nodes.find((one) => one.site?.toLowerCase() === site.toLowerCase())?.site;
  const { powerFeeds = 2, storagePaths = 2, switches = 1 } = description.redundancy ?? {};
  return {
    generation,
    domain,
    netbiosName: (description.netbiosName ?? domain.replace(/\..*/, '').slice(0, 15)).toUpperCase(),
    subnet,
    gateway: network.gateway ?? takeAddress(firstHosts.gateway),
    heartbeat,
    controllers: controllers.map(toHost('controller')),
    nodes: nodes.map((node, index) => ({
      ...toHost('node')(node, index),
      heartbeatAddress: takeHeartbeat ? (node.heartbeatAddress ?? takeHeartbeat(index + 1)) : '',
      site: findSite(node.site),
    })),
    cluster: toHost('cluster')({ ...cluster, name: cluster.name ?? defaultNames[generation].cluster }),
    quorum: cluster.quorum ?? 'disk',
    account: cluster.account ?? 'svc-cluster',
    services: services.map((service, index) => ({
      ...toHost('service')(service, index),
      users: service.users ?? DEFAULT_USERS,
      ...(owners[index] as (typeof owners)[number]),
    })),
    redundancy: { powerFeeds, storagePaths, switches },
    frontEnds: frontEnds.map(toHost('frontEnd')),
    nlb: frontEnds.length === 0 ? null : { name: `mail.${domain}`, address: takeAddress(firstHosts.nlb) },
    servicePack: description.servicePack ?? 0,
    logDriveMb: logDrive === undefined ? null : sizeToMb(logDrive),
  };
}
