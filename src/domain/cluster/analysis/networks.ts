import { sameSubnet } from '../../core/addresses.ts';
import { findNodeByName, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { nicsInBindingOrder, nicsOf } from '../../windows/computers.ts';
import {
  findConflictingNic,
  isValidMask,
  isValidUnicastAddress,
  networkAddress,
  nicHasLink,
  nicsReachEachOther,
} from '../../windows/network.ts';
import { getNicSegmentId } from '../../windows/nic-teams.ts';
import type { ComputerNode, Nic } from '../../windows/world.ts';
import type { ClusterNetwork } from '../world.ts';
import { listSponsorNodes } from './computers.ts';
import { type AnalysisTask, createLeafAnalysisTask, createParentAnalysisTask } from './task.ts';

/**
 * A network that the wizards propose. It is named after its first connection and enabled for all
 * communications (W-3).
 */
export interface DetectedNetwork {
  readonly name: string;
  readonly subnet: string;
  readonly mask: string;
  readonly role: ClusterNetwork['role'];
}

function isStatic(nic: Nic): boolean {
  return isValidUnicastAddress(nic.address) && isValidMask(nic.mask);
}

function isOnNetwork(nic: Nic, network: { readonly subnet: string; readonly mask: string }): boolean {
  return (
    isStatic(nic) && nic.mask === network.mask && networkAddress(nic.address, nic.mask) === network.subnet
  );
}

/** Whether the connection is public, that is, in the domain controller's subnet. */
function isPublic(world: World, nic: Nic): boolean {
  return isStatic(nic) && sameSubnet(nic.address, world.directory.controllerAddress, nic.mask);
}

/**
 * Returns the distinct subnets of the computers' static addresses (W-44). Disconnected adapters count,
 * because an adapter keeps its address while its link partner is off.
 */
export function detectNetworks(world: World, nodeNames: readonly string[]): readonly DetectedNetwork[] {
  const found: DetectedNetwork[] = [];
  const nics = nodeNames.flatMap((name) => {
    const node = findNodeByName(world, name);
    return node === undefined ? [] : nicsOf(world, node);
  });
  for (const nic of nics.filter(isStatic)) {
    if (found.some((network) => isOnNetwork(nic, network))) continue;
    const taken = found.filter((network) => network.name.replace(/ \(\d+\)$/, '') === nic.name).length;
    const name = taken === 0 ? nic.name : `${nic.name} (${taken})`;
    found.push({ name, subnet: networkAddress(nic.address, nic.mask), mask: nic.mask, role: 'all' });
  }
  return found;
}

function privateWarnings(nic: Nic): readonly AnalysisTask[] {
  const params = { connection: nic.name };
  const found: AnalysisTask[] = [];
  if (nic.gateway !== '')
    found.push(createLeafAnalysisTask('private.gateway', 'warning', { ...params, gateway: nic.gateway }));
  if (nic.dns.some((server) => server !== '127.0.0.1'))
    found.push(createLeafAnalysisTask('private.dns', 'warning', params));
  if (nic.registerInDns) found.push(createLeafAnalysisTask('private.registersInDns', 'warning', params));
  if (nic.team !== undefined) found.push(createLeafAnalysisTask('private.teamed', 'warning', params));
  if (nic.netbios) found.push(createLeafAnalysisTask('private.netbios', 'warning', params));
  return found;
}

function publicWarnings(nic: Nic): readonly AnalysisTask[] {
  const params = { connection: nic.name };
  const found: AnalysisTask[] = [];
  if (nic.gateway === '') found.push(createLeafAnalysisTask('public.noGateway', 'warning', params));
  if (nic.dns.length === 0) found.push(createLeafAnalysisTask('public.noDns', 'warning', params));
  return found;
}

function connectionTask(world: World, node: ComputerNode, nic: Nic): AnalysisTask {
  const params = { node: node.name, connection: nic.name };
  const found: AnalysisTask[] = [];
  if (!nicHasLink(world, nic)) found.push(createLeafAnalysisTask('connection.noLink', 'warning', params));
  if (!isStatic(nic)) found.push(createLeafAnalysisTask('address.notStatic', 'warning', params));
  else {
    const other = findConflictingNic(world, nic);
    const owner = other === null ? undefined : world.entities.node[other.node]?.name;
    if (owner !== undefined) {
      found.push(
        createLeafAnalysisTask('address.conflict', 'error', {
          ...params,
          address: nic.address,
          other: owner,
        }),
      );
    }
    found.push(...(isPublic(world, nic) ? publicWarnings(nic) : privateWarnings(nic)));
  }
  if (found.length === 0)
    found.push(createLeafAnalysisTask('connection.fits', 'ok', { ...params, address: nic.address }));
  return createParentAnalysisTask('connection', params, found);
}

/**
 * Warns if a private connection precedes the public one in the binding order (W-37). Connections without a
 * static address are ignored.
 */
function bindingTasks(world: World, node: ComputerNode): readonly AnalysisTask[] {
  const [first, ...others] = nicsInBindingOrder(world, node).filter(isStatic);
  const publicNic = others.find((nic) => isPublic(world, nic));
  if (first === undefined || publicNic === undefined || isPublic(world, first)) return [];
  const params = { node: node.name, connection: first.name, public: publicNic.name };
  return [createLeafAnalysisTask('adapters.bindingOrder', 'warning', params)];
}

/** Checks a computer's connections, adapter count (L-51), subnets (W-44) and binding order (W-37). */
function adapterTask(world: World, node: ComputerNode): AnalysisTask {
  const nics = nicsOf(world, node);
  const children: AnalysisTask[] = nics.map((nic) => connectionTask(world, node, nic));
  if (nics.length < 2)
    children.push(createLeafAnalysisTask('adapters.single', 'warning', { node: node.name }));
  const subnets = nics.filter(isStatic).map((nic) => networkAddress(nic.address, nic.mask));
  const duplicate = subnets.find((subnet, index) => subnets.indexOf(subnet) !== index);
  if (duplicate !== undefined) {
    children.push(
      createLeafAnalysisTask('adapters.sameSubnet', 'warning', { node: node.name, subnet: duplicate }),
    );
  }
  children.push(...bindingTasks(world, node));
  return createParentAnalysisTask('node', { node: node.name }, children);
}

/**
 * Checks how many networks a computer is connected to (W-40). Connectivity between nodes is checked when a
 * node joins.
 */
function countTask(world: World, { name: node }: ComputerNode): AnalysisTask {
  const networks = detectNetworks(world, [node]);
  if (networks.length === 0) return createLeafAnalysisTask('networks.none', 'error', { node });
  if (networks.length === 1)
    return createLeafAnalysisTask('networks.single', 'warning', { node, network: networks[0]?.name ?? '' });
  return createLeafAnalysisTask('networks.enough', 'ok', { node, count: networks.length });
}

/** Warns about connections that belong to different networks but share a physical segment (W-42). */
function independenceTasks(world: World, node: ComputerNode): readonly AnalysisTask[] {
  const linked = nicsOf(world, node).filter((nic) => isStatic(nic) && nicHasLink(world, nic));
  const found: AnalysisTask[] = [];
  linked.forEach((one, index) => {
    for (const other of linked.slice(index + 1)) {
      const sameNetwork = sameSubnet(one.address, other.address, one.mask);
      const sameWire = getNicSegmentId(world, one) === getNicSegmentId(world, other);
      if (sameNetwork || !sameWire) continue;
      found.push(
        createLeafAnalysisTask('networks.notIndependent', 'warning', {
          node: node.name,
          first: one.name,
          second: other.name,
        }),
      );
    }
  });
  return found;
}

/** Checks whether a joining computer can reach the existing nodes over a cluster network. */
function joinTask(world: World, node: ComputerNode, network: ClusterNetwork): AnalysisTask {
  const params = { node: node.name, network: network.name };
  const own = nicsOf(world, node).filter((nic) => isOnNetwork(nic, network));
  if (own.length === 0) return createLeafAnalysisTask('network.noConnection', 'warning', params);
  const theirs = listSponsorNodes(world).flatMap((other) =>
    nicsOf(world, other).filter((nic) => isOnNetwork(nic, network)),
  );
  const isReachable = own.some((nic) => theirs.some((other) => nicsReachEachOther(world, nic, other)));
  return isReachable
    ? createLeafAnalysisTask('network.heard', 'ok', params)
    : createLeafAnalysisTask('network.notHeard', 'warning', params);
}

/** Checks the adapters and networks (L-51, W-28 to W-44). */
export function analyzeNetworks(
  world: World,
  kind: 'create' | 'add',
  nodes: readonly ComputerNode[],
): AnalysisTask {
  const children: AnalysisTask[] = nodes.map((node) => adapterTask(world, node));
  for (const node of nodes) {
    children.push(countTask(world, node), ...independenceTasks(world, node));
    if (kind === 'add') {
      for (const network of rows(world, 'network')) children.push(joinTask(world, node, network));
    }
  }
  return createParentAnalysisTask('networks', {}, children);
}
