import { suitableQuorumDisks } from '../../cluster/analysis/storage.ts';
import { isSplitByInjectedPartition } from '../../cluster/connectivity.ts';
import { findWitnessResource, getDynamicQuorum } from '../../cluster/dynamic-quorum/state.ts';
import { canAccessWitness } from '../../cluster/dynamic-quorum/witness-access.ts';
import { nodeState } from '../../cluster/states.ts';
import { networkAddress, sameSubnet } from '../../core/addresses.ts';
import { getGenerationRules } from '../../core/generation.ts';
import { type FirewallTraffic, isBlockedByFirewall } from '../../core/network-environment.ts';
import { resourceState } from '../../core/resource-state.ts';
import { rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import type { Disk } from '../../hardware/world.ts';
import { listClusterNodes, nicsOf } from '../../windows/computers.ts';
import {
  canReachDomainController,
  findConflictingNic,
  nicHasLink,
  nicsReachEachOther,
} from '../../windows/network.ts';
import { findDiskResource, isDiskVisible, visibleDisks } from '../../windows/storage.ts';
import type { ComputerNode, Nic } from '../../windows/world.ts';
import { CUMULATIVE_UPDATE_ID } from '../commands/install-update.ts';
import type { ValidationCategory, ValidationFinding } from './report.ts';

type Findings = readonly ValidationFinding[];
type Check = (world: World, nodes: readonly ComputerNode[]) => Findings;

const reportIf = (
  condition: boolean,
  code: ValidationFinding['code'],
  params: ValidationFinding['params'] = {},
): Findings => (condition ? [{ code, params }] : []);

const checkCluster: Check = (world, nodes) => {
  const witness = findWitnessResource(world);
  return [
    ...reportIf(witness === undefined, 'noWitness'), // WS-85
    ...nodes.flatMap(({ id, name }) =>
      reportIf(witness !== undefined && !canAccessWitness(world, [id]), 'witnessUnavailable', { node: name }),
    ),
    ...listClusterNodes(world).flatMap(({ id, name }) => [
      ...reportIf(nodeState(world, id) !== 'Up', 'nodeNotUp', { node: name, state: nodeState(world, id) }),
      ...reportIf(getDynamicQuorum(world).zeroWeightNodes.includes(id), 'nodeWithoutVote', { node: name }),
    ]),
    ...rows(world, 'resource').flatMap(({ id, name }) =>
      reportIf(resourceState(world, id) !== 'Online', 'resourceNotOnline', { resource: name }),
    ),
  ];
};

const listInventory: Check = (world, nodes) =>
  nodes.map((node) => ({
    code: 'inventory',
    params: {
      node: node.name,
      product: getGenerationRules(world).productName,
      adapters: nicsOf(world, node).length,
      disks: visibleDisks(world, node.id).length,
    },
  }));

function checkAdapter(world: World, node: ComputerNode, nic: Nic): Findings {
  const params = { node: node.name, connection: nic.name, address: nic.address };
  return [
    ...reportIf(nic.address !== '' && !nicHasLink(world, nic), 'noLink', params),
    ...reportIf(findConflictingNic(world, nic) !== null, 'addressConflict', params),
  ];
}

/** Tests each subnet that two nodes share. One working network is enough, but earns a warning (WS-59). */
function checkCommunication(world: World, node: ComputerNode, other: ComputerNode): Findings {
  const params = { node: node.name, other: other.name };
  const paths = nicsOf(world, node).flatMap((nic) => {
    const peers = nicsOf(world, other).filter(
      ({ address }) => address !== '' && sameSubnet(address, nic.address, nic.mask),
    );
    if (peers.length === 0) return [];
    const subnet = networkAddress(nic.address, nic.mask);
    const isSplit = isSplitByInjectedPartition(world, node.id, other.id, { subnet });
    return { nic, subnet, works: !isSplit && peers.some((peer) => nicsReachEachOther(world, nic, peer)) };
  });
  // Adapters in the same subnet form only one cluster network.
  const working = new Set(paths.flatMap(({ subnet, works }) => (works ? subnet : []))).size;
  return [
    ...paths.flatMap(({ nic, works }) =>
      reportIf(!works, 'networkBroken', { ...params, connection: nic.name }),
    ),
    ...reportIf(working < 2, working === 0 ? 'noNetwork' : 'singleNetwork', params),
  ];
}

/** Tests the ports that the nodes need between them (K-18 to K-20). The tests do not rely on ping. */
function checkFirewall(world: World, node: ComputerNode, other: ComputerNode): Findings {
  const params = { node: node.name, other: other.name };
  const blocks = (traffic: FirewallTraffic) =>
    isBlockedByFirewall(world.surroundings, traffic, node.id, other.id);
  return [
    ...reportIf(blocks('heartbeat'), 'portBlocked', { ...params, protocol: 'UDP', port: '3343' }),
    ...reportIf(blocks('rpc'), 'portBlocked', { ...params, protocol: 'TCP', port: '135' }),
    ...reportIf(blocks('names'), 'smbBlocked', params),
  ];
}

const checkNetworks: Check = (world, nodes) =>
  nodes.flatMap((node, index) => [
    ...nicsOf(world, node).flatMap((nic) => checkAdapter(world, node, nic)),
    ...nodes
      .slice(index + 1)
      .flatMap((other) => [...checkCommunication(world, node, other), ...checkFirewall(world, node, other)]),
  ]);

/** A disk that is in use is listed on each node, but is not tested further (WS-58). */
function checkDisk(world: World, nodes: readonly ComputerNode[], disk: Disk): Findings {
  const params = { disk: disk.number };
  const missing = nodes.flatMap(({ id, name }) =>
    reportIf(!isDiskVisible(world, id, disk.id), 'noStoragePath', { ...params, node: name }),
  );
  if (missing.length > 0) return missing;
  const resource = findDiskResource(world, disk.id);
  const isInUse =
    resource !== undefined &&
    resource.group !== getDynamicQuorum(world).storageGroup &&
    resourceState(world, resource.id) === 'Online';
  if (isInUse) return [{ code: 'diskInUse', params }];
  const names = nodes.map(({ name }) => name);
  return reportIf(!suitableQuorumDisks(world, names).includes(disk), 'diskUnsuitable', params);
}

const checkStorage: Check = (world, nodes) => {
  const disks = rows(world, 'disk').filter(
    ({ id }) =>
      findDiskResource(world, id) !== undefined || nodes.some((node) => isDiskVisible(world, node.id, id)),
  );
  return [
    ...reportIf(disks.length === 0, 'noDisks'),
    ...disks.flatMap((disk) => checkDisk(world, nodes, disk)),
  ];
};

const checkSystems: Check = (world, nodes) => {
  const isAnyUpdated = nodes.some(({ cumulativeUpdate }) => cumulativeUpdate === 'installed');
  return nodes.flatMap(({ id, name: node, domain, cumulativeUpdate }) => [
    ...reportIf(domain === null, 'outsideDomain', { node }),
    ...reportIf(!canReachDomainController(world, id), 'noDomainController', { node }),
    ...reportIf(isAnyUpdated && cumulativeUpdate === undefined, 'updateMissing', {
      node,
      update: CUMULATIVE_UPDATE_ID,
    }),
    ...reportIf(cumulativeUpdate === 'pendingRestart', 'restartPending', { node }),
  ]);
};

export const checksByCategory: Readonly<Record<ValidationCategory, Check>> = {
  'Cluster Configuration': checkCluster,
  Inventory: listInventory,
  Network: checkNetworks,
  Storage: checkStorage,
  'System Configuration': checkSystems,
};
