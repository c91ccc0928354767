import { repeatsFormsLogon } from '../../balancing/forms-authentication.ts';
import {
  DEFAULT_LOAD_WEIGHT,
  findRuleForTcpPort,
  getHostPortSettings,
  listActiveNlbHostIds,
  listNlbHostNodes,
  OWA_PORT,
} from '../../balancing/hosts.ts';
import { canReachOverNetwork, findNicOnNetwork } from '../../cluster/connectivity.ts';
import { shouldBeOnline } from '../../cluster/groups/persistent-state.ts';
import { listClusterNodes } from '../../cluster/members.ts';
import type { ClusterNetwork } from '../../cluster/world.ts';
import { sameSubnet } from '../../core/addresses.ts';
import type { PortId } from '../../core/ids.ts';
import { findCableAtPort, findNodeByName, listDevicePorts, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { getPortSegmentId, withDevicesOn } from '../../hardware/devices.ts';
import { computerState, nicsOf } from '../../windows/computers.ts';
import { listDomainControllers } from '../../windows/directory/controllers.ts';
import { findDnsRecord } from '../../windows/dns-records.ts';
import { areNicsConnected } from '../../windows/network.ts';
import { portsOfNic } from '../../windows/nic-teams.ts';
import type { ComputerNode } from '../../windows/world.ts';
import { listMemberNamesWhere } from './node-weaknesses.ts';
import { defineLoss } from './safeguards.ts';
import type { WeaknessSpec } from './weakness.ts';
import { findUncabledStoragePort } from './wiring-weaknesses.ts';

const listUsedNetworks = (world: World): readonly ClusterNetwork[] =>
  rows(world, 'network').filter(({ role }) => role !== 'disabled');

const isPublicNetwork = ({ directory }: World, { subnet, mask }: ClusterNetwork): boolean =>
  sameSubnet(subnet, directory.gateway, mask);

/** Lists the ports that should connect a node to a cluster network, but are unplugged or disabled. */
function listDisconnectedPorts(
  world: World,
  { id }: ComputerNode,
  network: ClusterNetwork,
): readonly PortId[] {
  const nic = findNicOnNetwork(world, id, network);
  // A single node has no use for a private network.
  if (nic === undefined || (listClusterNodes(world).length === 1 && !isPublicNetwork(world, network)))
    return [];
  return portsOfNic(nic).filter(
    (port) => nic.disabled === true || findCableAtPort(world, port) === undefined,
  );
}

/** A network adapter or HBA of a node is unplugged or disabled. This shows even while the node is off (W-40). */
export const adapterDisconnectedWeakness: WeaknessSpec = {
  standing: (world) =>
    listClusterNodes(world).flatMap((node) =>
      listUsedNetworks(world)
        .flatMap((network) => listDisconnectedPorts(world, node, network))
        .concat(findUncabledStoragePort(world, node) ?? []),
    ),
};

/** Lists the networks that do not connect all nodes. A node that is down is judged by its cabling and settings. */
function listImpairedNetworks(world: World): readonly string[] {
  const nodes = listClusterNodes(world);
  const [first, ...others] = nodes;
  const running = withDevicesOn(
    world,
    nodes.map(({ device }) => device),
  );
  return listUsedNetworks(world)
    .filter(
      (network) =>
        first !== undefined &&
        others.some(({ id }) => !canReachOverNetwork(running, first.id, id, network, areNicsConnected)),
    )
    .map(({ name }) => name);
}

/** A cluster network does not connect all nodes (W-41). */
export const networkDownWeakness: WeaknessSpec = {
  standing: listImpairedNetworks,
  // `adapterDisconnected` names the port.
  isAcceptable: (world, subject) =>
    listUsedNetworks(world).some(
      (network) =>
        network.name === subject &&
        listClusterNodes(world).some((node) => listDisconnectedPorts(world, node, network).length > 0),
    ),
};

/** A node's public adapter is no longer teamed (W-36). */
export const teamDissolvedWeakness = defineLoss('teamDissolved', (world) =>
  listClusterNodes(world).flatMap((node) =>
    nicsOf(world, node).flatMap(({ id, team }) => (team ? { id, kind: node.id, name: node.name } : [])),
  ),
);

/** None of a node's adapters uses a domain controller for DNS, so the node cannot find the domain (L-46). */
export const noDnsServerWeakness: WeaknessSpec = {
  standing(world) {
    const addresses = listDomainControllers(world).map(({ address }) => address);
    return listMemberNamesWhere(
      world,
      (node) => !nicsOf(world, node).some(({ dns }) => dns.some((one) => addresses.includes(one))),
    );
  },
};

/** An adapter on a private network has a default gateway, or registers its address in DNS (W-28 to W-33). */
export const heartbeatRoutedWeakness: WeaknessSpec = {
  standing: (world) =>
    listMemberNamesWhere(world, ({ id }) =>
      rows(world, 'network').some((network) => {
        const nic = network.role === 'internal' ? findNicOnNetwork(world, id, network) : undefined;
        return nic !== undefined && (nic.gateway !== '' || (nic.registerInDns && nic.dns.length > 0));
      }),
    ),
};

/** A domain controller is off or has no network link (O-47). */
export const controllerDownWeakness: WeaknessSpec = {
  standing: (world) =>
    listDomainControllers(world).flatMap(({ device: id }) => {
      const device = world.entities.device[id];
      const isLinked = (port: { readonly id: PortId }) => getPortSegmentId(world, port.id) !== null;
      return device === undefined || listDevicePorts(world, device).some(isLinked) ? [] : device.name;
    }),
};

/** An EVS is configured to use only one of several domain controllers (O-48). */
export const controllerPinnedWeakness: WeaknessSpec = {
  standing: (world) =>
    rows(world, 'evs')
      .filter(({ directoryServers }) => directoryServers?.length === 1)
      .filter(() => listDomainControllers(world).length > 1)
      .map(({ name }) => name),
};

function listIdleFrontEnds(world: World): readonly string[] {
  const { nlb } = world;
  if (nlb === undefined) return [];
  const active = listActiveNlbHostIds(world, nlb);
  return nlb.hosts
    .filter(({ node, ports = [] }) => !active.includes(node) || ports.some(({ closed }) => closed))
    .flatMap(({ node }) => world.entities.node[node]?.name ?? []);
}

/** An NLB host takes no traffic, or has a disabled port rule (B-23, B-26). */
export const frontEndStoppedWeakness: WeaknessSpec = {
  standing: (world) =>
    listIdleFrontEnds(world).filter((name) => {
      const node = findNodeByName(world, name);
      return node !== undefined && !['starting', 'shuttingDown'].includes(computerState(world, node.id));
    }),
  suspects: listIdleFrontEnds,
};

/** The NLB cluster has fewer hosts than at the start (B-34). */
export const frontEndRemovedWeakness = defineLoss('frontEndRemoved', (world) =>
  listNlbHostNodes(world).map(({ id, name }) => ({ id, kind: 'host', name })),
);

/** Browsers can reach a different front-end server with each connection, which breaks a forms logon (J-33). */
export const logonWithoutAffinityWeakness: WeaknessSpec = {
  standing: (world) => (world.nlb !== undefined && repeatsFormsLogon(world) ? [world.nlb.name] : []),
};

/**
 * A private network has lost its priority, so heartbeats compete with client traffic (W-38). The wizard's own
 * order is accepted in a new cluster.
 */
export const publicNetworkFirstWeakness = defineLoss('publicNetworkFirst', (world) => {
  const first = world.entities.network[world.cluster?.networkPriority[0] ?? 'net:'];
  return first === undefined || isPublicNetwork(world, first)
    ? []
    : [{ id: first.id, kind: 'private', name: first.name }];
});

/** The DNS record of a network name that is in use has been deleted (I-21). */
export const dnsRecordMissingWeakness: WeaknessSpec = {
  standing: (world) =>
    rows(world, 'resource')
      .filter((one) => one.resourceType === 'Network Name' && shouldBeOnline(world, one))
      .flatMap(({ parameters: { networkName = '' } }) =>
        findDnsRecord(world, networkName)?.address === '' ? networkName : [],
      ),
};

/** The ratio of load weights from which one host takes nearly all of the traffic [SIM]. */
const MAX_WEIGHT_RATIO = 10;

/** One NLB host takes all or nearly all of the Outlook Web Access traffic (B-13, B-14). */
export const loadUnbalancedWeakness: WeaknessSpec = {
  standing({ nlb }) {
    const rule = nlb && findRuleForTcpPort(nlb, OWA_PORT);
    if (nlb === undefined || nlb.hosts.length < 2) return [];
    const weights = nlb.hosts.flatMap((host) =>
      rule ? (getHostPortSettings(host, rule).load ?? DEFAULT_LOAD_WEIGHT) : [],
    );
    const isShared =
      rule?.filtering === 'multiple' && Math.max(...weights) < MAX_WEIGHT_RATIO * Math.min(...weights);
    return isShared ? [] : [nlb.name];
  },
};
