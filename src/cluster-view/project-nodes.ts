import type { ClusterNetwork, ComputerNode, NodeId, World } from '#domain';
import {
  canReachOverNetwork,
  chartStatePath,
  clusterServiceChartId,
  deviceOperatingStatus,
  getDrainStatus,
  interfaceState,
  isDiskVisible,
  isNodeOperational,
  isQuarantined,
  listClusterNodes,
  listOperationalMemberIds,
  networkState,
  nodeState,
  rows,
  sameName,
} from '#domain/selectors';
import { type Disclosure, showsServers } from './disclosure.ts';
import type { NetworkView, NodeCondition, NodeView, SiteView } from './view-model.ts';

const serviceConditions: Readonly<Record<string, NodeCondition>> = {
  stopped: 'serviceStopped',
  starting: 'serviceStarting',
  arbitrating: 'serviceStarting',
  forming: 'serviceStarting',
  waitingForQuorum: 'serviceWaiting',
  outdated: 'serviceOutdated',
  hung: 'serviceHung',
  stopping: 'serviceStopping',
  waitingForRestart: 'serviceRestartPending',
};

/**
 * Returns the cluster nodes. If internals are shown, the servers that could still become nodes follow them.
 * `sides` lists the sides of a partition.
 */
export function projectNodes(
  world: World,
  disclosure: Disclosure,
  sides: readonly (readonly NodeId[])[],
): readonly NodeView[] {
  const candidates = disclosure.internals ? rows(world, 'node').filter(isCandidate(world)) : [];
  const sites = listSites(world);
  return [...listClusterNodes(world), ...candidates].map((node) => {
    const state = node.clusterMember ? nodeState(world, node.id) : 'NotMember';
    const networks = disclosure.resources && node.clusterMember ? rows(world, 'network') : [];
    const reported = {
      id: node.id,
      name: node.name,
      site: sites.find(({ racks }) => racks.includes(world.entities.device[node.device]?.rack ?? '')) ?? null,
      state,
      restriction: disclosure.internals ? findRestriction(world, node.id) : null,
      interfaces: Object.fromEntries(networks.map(({ id }) => [id, interfaceState(world, node.id, id)])),
    } as const;
    if (!showsServers(disclosure))
      return { ...reported, condition: null, isSilent: false, side: null, hasStorage: null };
    const { internals } = disclosure;
    const side = internals && sides.length > 1 ? sides.findIndex((nodes) => nodes.includes(node.id)) : -1;
    return {
      ...reported,
      condition: getCondition(world, node, internals),
      isSilent: internals && (state === 'Up' || state === 'Paused') && !isNodeOperational(world, node.id),
      side: side < 0 ? null : side,
      hasStorage: rows(world, 'disk').some(({ id }) => isDiskVisible(world, node.id, id)),
    };
  });
}

/**
 * Lists the level's sites. A level without the `sites` key marks a site by giving an uplink to a plain switch in
 * its rack. Purchased uplink switches do not count, and neither does a single uplink.
 */
function listSites(world: World): readonly SiteView[] {
  if (world.sites !== undefined)
    return Object.entries(world.sites).map(([name, racks], index) => ({ number: index + 1, name, racks }));
  const switches = rows(world, 'device').filter(({ model, uplink }) => model === 'lan-switch-16' && uplink);
  const racks = [...new Set(switches.map(({ rack }) => rack))].toSorted();
  return racks.length < 2 ? [] : racks.map((rack, index) => ({ number: index + 1, racks: [rack] }));
}

/** Matches the servers that are neither cluster nodes nor front-end servers. */
const isCandidate =
  (world: World) =>
  ({ id, name, clusterMember }: ComputerNode): boolean =>
    !clusterMember &&
    world.nlb?.hosts.some(({ node }) => node === id) !== true &&
    world.frontEnds?.some((frontEnd) => sameName(frontEnd, name)) !== true;

function findRestriction(world: World, node: NodeId): NodeView['restriction'] {
  if (isQuarantined(world, node)) return 'quarantined';
  const drain = getDrainStatus(world, node);
  if (drain === 'InProgress') return 'draining';
  return drain === 'Completed' && world.entities.node[node]?.paused ? 'drained' : null;
}

function getCondition(world: World, node: ComputerNode, internals: boolean): NodeCondition | null {
  const status = deviceOperatingStatus(world, node.device);
  if (status !== 'on') return status;
  const service = node.clusterMember
    ? serviceConditions[chartStatePath(world, clusterServiceChartId(node.id))]
    : undefined;
  // Windows reports a hung service as started.
  return service === 'serviceHung' && !internals ? null : (service ?? null);
}

/** Returns the cluster networks, with the client networks first. */
export function projectNetworks(world: World, disclosure: Disclosure): readonly NetworkView[] {
  const networks = rows(world, 'network').map((network) => ({
    id: network.id,
    name: network.name,
    role: disclosure.resources ? network.role : null,
    state: networkState(world, network.id),
    heartbeats: disclosure.internals ? listHeartbeatPairs(world, network) : [],
  }));
  return networks.toSorted((a, b) => Number(a.role === 'internal') - Number(b.role === 'internal'));
}

/** Pairs each working member with the next one that receives its heartbeats on the network (W-5). */
function listHeartbeatPairs(world: World, network: ClusterNetwork): NetworkView['heartbeats'] {
  if (network.role !== 'internal' && network.role !== 'all') return [];
  const working = listOperationalMemberIds(world);
  const members = listClusterNodes(world).flatMap(({ id }) => (working.includes(id) ? [id] : []));
  return members.flatMap((from, index) => {
    const to = members.slice(index + 1).find((other) => canReachOverNetwork(world, from, other, network));
    return to === undefined ? [] : [[from, to] as const];
  });
}
