import { findNicOnNetwork, listAgreedMemberIds } from '../cluster/connectivity.ts';
import { listGroupResources } from '../cluster/resources/resources.ts';
import { isRunningAsClusterMember } from '../cluster/states.ts';
import type { NicId, NodeId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { listEvsUserCountsOnNode } from '../exchange/connected-users.ts';
import { serverLoadParameters } from '../exchange/load-model.ts';
import { nicsOf } from '../windows/computers.ts';
import { findConflictingNic, isNicOperational, isWindowsResponsive, nicHasLink } from '../windows/network.ts';
import type { ComputerNode, Nic } from '../windows/world.ts';
import { type Process, runningProcesses } from './processes.ts';

/** A server's current processes, CPU usage and memory usage [SIM]. */
export interface ComputerLoad {
  readonly processes: readonly Process[];
  /** CPU usage across all processors, as an integer percentage. */
  readonly cpuPercent: number;
  readonly memory: MemoryLoad;
}

/** Memory usage in KB [SIM]. */
export interface MemoryLoad {
  readonly physicalTotal: number;
  readonly physicalAvailable: number;
  readonly commitTotal: number;
  readonly commitLimit: number;
}

/** The current status and utilization of a network connection. */
export interface NicLoad {
  readonly id: NicId;
  readonly name: string;
  readonly state: 'operational' | 'unplugged' | 'conflict';
  /** Null if the connection has no link. */
  readonly speedMbps: number | null;
  /** The percentage of the link speed in use, to two decimal places. It is 0 without a link [SIM]. */
  readonly utilisationPercent: number;
}

/** Returns a computer's processes, CPU usage and memory usage. Usage is 0 if Windows is not running. */
export function computerLoad(world: World, node: ComputerNode): ComputerLoad {
  const processes = runningProcesses(world, node);
  const idle = processes[0]?.cpuPercent ?? 100;
  return { processes, cpuPercent: 100 - idle, memory: memoryOf(processes) };
}

/** Returns the load that mail clients and heartbeats put on each connection, in port order. */
export function listNicLoads(world: World, node: ComputerNode): readonly NicLoad[] {
  const speed = serverLoadParameters.linkSpeedMbps;
  return nicsOf(world, node).map((nic) => {
    const isLinked = nicHasLink(world, nic);
    const kbit = isLinked ? mailTraffic(world, nic) + heartbeatTraffic(world, nic) : 0;
    return {
      id: nic.id,
      name: nic.name,
      state: stateOf(world, nic, isLinked),
      speedMbps: isLinked ? speed : null,
      utilisationPercent: Math.min(100, Math.round((kbit * 10) / speed) / 100),
    };
  });
}

function memoryOf(processes: readonly Process[]): MemoryLoad {
  const { physicalKb, pageFileKb, kernelKb } = serverLoadParameters;
  const used = processes.reduce((sum, { memoryKb }) => sum + memoryKb, 0);
  const kernel = processes.length === 0 ? 0 : kernelKb;
  return {
    physicalTotal: physicalKb,
    physicalAvailable: Math.max(0, physicalKb - used - kernel),
    commitTotal: used + kernel,
    commitLimit: physicalKb + pageFileKb,
  };
}

function stateOf(world: World, nic: Nic, isLinked: boolean): NicLoad['state'] {
  if (!isLinked) return 'unplugged';
  return findConflictingNic(world, nic) === null ? 'operational' : 'conflict';
}

/** Returns mail traffic in kbit/s. Clients use the connection that hosts the EVS IP address (E-26). */
function mailTraffic(world: World, nic: Nic): number {
  const users = listEvsUserCountsOnNode(world, nic.node)
    .filter(({ evs }) => findEvsNic(world, evs, nic.node)?.id === nic.id)
    .reduce((sum, { connected }) => sum + connected, 0);
  return users * serverLoadParameters.kbitPerUser;
}

function findEvsNic(world: World, evs: `evs:${string}`, node: NodeId): Nic | undefined {
  const row = world.entities.evs[evs];
  const group = row === undefined ? undefined : world.entities.group[row.group];
  if (group === undefined) return undefined;
  const address = listGroupResources(world, group).find(({ resourceType }) => resourceType === 'IP Address');
  const network = world.entities.network[address?.parameters.network ?? 'net:'];
  return network === undefined ? undefined : findNicOnNetwork(world, node, network);
}

/**
 * Returns heartbeat traffic in kbit/s. A node sends heartbeats to every other member on each network that
 * allows internal communication (W-1, W-3).
 */
function heartbeatTraffic(world: World, nic: Nic): number {
  if (
    !isRunningAsClusterMember(world, nic.node) ||
    !isWindowsResponsive(world, nic.node) ||
    !isNicOperational(world, nic)
  )
    return 0;
  const carriesHeartbeats = rows(world, 'network').some(
    (network) =>
      (network.role === 'internal' || network.role === 'all') &&
      findNicOnNetwork(world, nic.node, network)?.id === nic.id,
  );
  const peers = listAgreedMemberIds(world).filter((other) => other !== nic.node).length;
  return carriesHeartbeats ? peers * serverLoadParameters.kbitPerPeer : 0;
}
