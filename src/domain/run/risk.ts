import { listActiveNlbHostIds } from '../balancing/hosts.ts';
import { findNicOnNetwork, listOperationalMemberIds, networkState } from '../cluster/connectivity.ts';
import { survivesAnyCrash } from '../cluster/dynamic-quorum/majority.ts';
import { getServingNode } from '../cluster/groups/waiting-groups.ts';
import { listClusterNodes, quorumResource } from '../cluster/members.ts';
import { quorumKind } from '../cluster/membership/quorum-kind.ts';
import { countVotesAboveMajority } from '../cluster/membership/quorum-votes.ts';
import { listGroupPossibleOwners, listGroupResources } from '../cluster/resources/resources.ts';
import { nodeState } from '../cluster/states.ts';
import { chartStatePath, clusterServiceChartId } from '../core/charts.ts';
import type { DeviceId, DiskId, NodeId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { listEvsUserCountsOnNode } from '../exchange/connected-users.ts';
import { serverLoadParameters } from '../exchange/load-model.ts';
import { withDevicesOn } from '../hardware/devices.ts';
import { listSourcesWithoutHeadroom } from '../hardware/power/watts.ts';
import { getRaidState, listRaidDisks } from '../repair/raid/raid-sets.ts';
import { isWindowsRunning } from '../windows/computers.ts';
import { isNicReachableByUsers } from '../windows/network.ts';
import { getNicSegmentId } from '../windows/nic-teams.ts';
import { fcAndScsiPorts, hasStoragePath, storagePathCount } from '../windows/storage.ts';
import { isLetterTakenLocally } from '../windows/volumes.ts';
import type { ComputerNode } from '../windows/world.ts';
import type { RiskReason } from './ledger.ts';
import type { ScoredService } from './services/scored-service.ts';
import { getServiceRules, listScoredServices } from './services/services.ts';
import { singlePowerFeedWeakness } from './weaknesses/wiring-weaknesses.ts';

/** Whether the node's Cluster service is actually up and the cluster also reports the node as Up. */
const isUp = (world: World, { id }: ComputerNode): boolean =>
  isWindowsRunning(world, id) &&
  chartStatePath(world, clusterServiceChartId(id)) === 'up' &&
  nodeState(world, id) === 'Up';

function disksOf(world: World, service: ScoredService): readonly DiskId[] {
  const group = world.entities.group[service.group];
  const resources = group === undefined ? [] : listGroupResources(world, group);
  return resources.flatMap(({ parameters }) => parameters.disk ?? []);
}

function quorumDisk(world: World): DiskId | undefined {
  return quorumResource(world)?.parameters.disk;
}

/** Whether fewer than two of the load-balanced front-end servers are still handling requests (B-34). */
function lacksSpareFrontEnd(world: World): boolean {
  const count = world.frontEnds?.length ?? 0;
  return count >= 2 && world.nlb !== undefined && listActiveNlbHostIds(world, world.nlb).length < 2;
}

/**
 * Whether a node in an active/active pair exceeds the documented connection limit, so that one node could not
 * handle the full load (L-8 to L-12).
 */
function isOverloaded(world: World): boolean {
  const nodes = listClusterNodes(world);
  const isActiveActive = nodes.length === 2 && listScoredServices(world).length >= nodes.length;
  const connectedTo = (node: ComputerNode): number =>
    listEvsUserCountsOnNode(world, node.id).reduce((sum, { connected }) => sum + connected, 0);
  return isActiveActive && nodes.some((node) => connectedTo(node) > serverLoadParameters.connectionLimit);
}

/**
 * Whether the service has no failover target. A target must be Up, be a possible owner, be able to host
 * it, be reachable by users, and reach the service's disks (P-20, E-60, E-66, E-77, F-4, L-5).
 */
function lacksFailoverTarget(world: World, service: ScoredService): boolean {
  const group = world.entities.group[service.group];
  if (group === undefined) return true;
  const owners = listGroupPossibleOwners(world, group);
  const disks = disksOf(world, service);
  return !listClusterNodes(world).some(
    (node) =>
      node.id !== getServingNode(group) &&
      isUp(world, node) &&
      owners.includes(node.id) &&
      getServiceRules(service).canHost(world, service, node) &&
      rows(world, 'nic').some((nic) => nic.node === node.id && isNicReachableByUsers(world, nic)) &&
      disks.every(
        (disk) =>
          hasStoragePath(world, node.id, disk) &&
          !isLetterTakenLocally(world, node.id, world.entities.disk[disk]?.volume?.letter ?? ''),
      ),
  );
}

/**
 * Whether a possible owner of a disk has fewer than two paths to it, although the server and array have ports
 * for two (L-64, F-14, F-15).
 */
function lacksRedundantPath(world: World): boolean {
  const quorum = quorumDisk(world);
  const hasTwoPorts = (device?: DeviceId) =>
    device !== undefined && fcAndScsiPorts(world, device).length >= 2;
  const dualPortNodes = listClusterNodes(world).filter(({ device }) => hasTwoPorts(device));
  if (dualPortNodes.length === 0) return false;
  const hasSinglePath = (disk: DiskId, nodes: readonly NodeId[]): boolean =>
    hasTwoPorts(world.entities.disk[disk]?.array) &&
    dualPortNodes.some(({ id }) => nodes.includes(id) && storagePathCount(world, id, disk) < 2);
  const allNodes = listClusterNodes(world).map(({ id }) => id);
  if (quorum !== undefined && hasSinglePath(quorum, allNodes)) return true;
  return listScoredServices(world).some((service) => {
    const group = world.entities.group[service.group];
    // T-4: Only the group's possible owners need paths to its disks.
    const owners = group === undefined ? allNodes : listGroupPossibleOwners(world, group);
    return disksOf(world, service).some((disk) => hasSinglePath(disk, owners));
  });
}

/** Counts the working heartbeat networks that do not share a cable or switch (W-40 to W-42). */
function independentNetworks(world: World): number {
  const segments = rows(world, 'network').flatMap((network) => {
    const internal = network.role === 'internal' || network.role === 'all';
    const [first] = listClusterNodes(world).flatMap(
      (node) => findNicOnNetwork(world, node.id, network) ?? [],
    );
    const segment = first === undefined ? null : getNicSegmentId(world, first);
    return internal && segment !== null && networkState(world, network.id) === 'Up' ? [segment] : [];
  });
  return new Set(segments).size;
}

/**
 * Whether a node that is Up could not take over the quorum disk, or a cluster that counts votes could not
 * survive losing another vote (Q-31, WS-19).
 */
function quorumAtRisk(world: World): boolean {
  if (quorumKind(world) === 'dynamic') return !survivesAnyCrash(world);
  if (quorumKind(world) === 'mns') return countVotesAboveMajority(world, listOperationalMemberIds(world)) < 1;
  const disk = quorumDisk(world);
  return (
    disk === undefined ||
    listClusterNodes(world).some((node) => isUp(world, node) && !hasStoragePath(world, node.id, disk))
  );
}

/**
 * Lists the areas that have an avoidable single point of failure. Both the time at risk and the redundancy
 * objective use this rule. The list is empty until a service with users has been up. In a year in production, it
 * omits the limits of the design.
 */
export function listCurrentRiskReasons(world: World): readonly RiskReason[] {
  const serving = listScoredServices(world).filter(({ users }) => users > 0);
  if (serving.length === 0) return [];
  const found: Readonly<Record<RiskReason, boolean>> = {
    node: serving.some((service) => lacksFailoverTarget(world, service)) || lacksSpareFrontEnd(world),
    path: lacksRedundantPath(world),
    network: independentNetworks(world) < 2, // W-41, W-42: Heartbeats need two independent networks.
    power: singlePowerFeedWeakness.standing(world).length > 0 || listSourcesWithoutHeadroom(world).length > 0,
    quorum: quorumAtRisk(world),
    load: isOverloaded(world),
    raid: listRaidDisks(world).some((disk) => getRaidState(world, disk) !== 'Ok'),
  };
  return (Object.keys(found) as RiskReason[]).filter(
    (reason) => found[reason] && !world.year?.acceptedRisks?.includes(reason),
  );
}

/** A risk as it is shown, which distinguishes a missing NLB host from a missing standby node. */
export type DisplayedRisk = RiskReason | 'frontEnd';

export function toDisplayedRisks(world: World, reasons: readonly RiskReason[]): readonly DisplayedRisk[] {
  const lacksNode = () =>
    listScoredServices(world).some((service) => service.users > 0 && lacksFailoverTarget(world, service));
  return reasons.flatMap((reason): readonly DisplayedRisk[] => {
    if (reason !== 'node' || !lacksSpareFrontEnd(world)) return [reason];
    return lacksNode() ? ['node', 'frontEnd'] : ['frontEnd'];
  });
}

/** Like `toDisplayedRisks`, but a node that is off is not described as a missing storage path. */
export function toAnnouncedRisks(world: World, reasons: readonly RiskReason[]): readonly string[] {
  const displayed = toDisplayedRisks(world, reasons);
  const devices = listClusterNodes(world).map(({ device }) => device);
  if (!reasons.includes('path') || lacksRedundantPath(withDevicesOn(world, devices))) return displayed;
  const others = displayed.filter((one) => one !== 'path');
  return others.includes('node') ? others : ['nodeDown', ...others];
}
