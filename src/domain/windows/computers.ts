import { sameSubnet } from '../core/addresses.ts';
import { chartStatePath, computerChartId } from '../core/charts.ts';
import type { DeviceId, NodeId } from '../core/ids.ts';
import { memoizeByIdentity, rows } from '../core/tables.ts';
import type { Entities, World } from '../core/world.ts';
import type { ComputerNode, Job, JobKind, JobOf, Nic } from './world.ts';

/** A computer's power and boot state, independent of its cluster state. */
export type ComputerState = 'off' | 'starting' | 'running' | 'shuttingDown' | 'hung' | 'noSystem' | 'setup';

export function computerState(world: World, node: NodeId): ComputerState {
  return (chartStatePath(world, computerChartId(node)) || 'off') as ComputerState;
}

/** Whether Windows is running and can accept commands. */
export function isWindowsRunning(world: World, node: NodeId): boolean {
  return computerState(world, node) === 'running';
}

/** Returns a computer's network connections in detection order, which usually matches port order. */
export function nicsOf(world: World, node: ComputerNode): readonly Nic[] {
  return rows(world, 'nic').filter((nic) => nic.node === node.id);
}

/** Returns a computer's connections in the order in which network services use them (W-37). */
export function nicsInBindingOrder(world: World, node: ComputerNode): readonly Nic[] {
  const nics = nicsOf(world, node);
  if (node.bindingOrder === undefined) return nics;
  return node.bindingOrder.map((id) => world.entities.nic[id]).filter((nic) => nic !== undefined);
}

/** Returns the jobs that are in progress on a computer. */
export function runningJobs(world: World, node: ComputerNode): readonly Job[] {
  return rows(world, 'job').filter((job) => job.node === node.id && job.state === 'running');
}

/** Returns the running and finished jobs of one kind on all computers, oldest first. */
export function listJobsByKind<K extends JobKind>(world: World, kind: K): readonly JobOf<K>[] {
  return rows(world, 'job').filter((job): job is Job & JobOf<K> => job.jobKind === kind);
}

/** Finds the Windows computer installed on a device. Returns undefined if the device is not a server. */
export function findComputerByDevice(world: World, device: DeviceId): ComputerNode | undefined {
  return rows(world, 'node').find((node) => node.device === device);
}

const membersOf = memoizeByIdentity((table: Entities['node']) =>
  (Object.values(table) as ComputerNode[])
    .filter((node) => node.clusterMember && node.nodeNumber !== null)
    .toSorted((a, b) => (a.nodeNumber ?? 0) - (b.nodeNumber ?? 0)),
);

/** Returns all configured cluster nodes, ordered by node ID (N-31, P-13). */
export function listClusterNodes(world: World): readonly ComputerNode[] {
  return membersOf(world.entities.node);
}

/** Finds the computer's connection whose subnet contains the address. */
export function findNicForAddress(world: World, node: ComputerNode, address: string): Nic | undefined {
  return nicsOf(world, node).find((nic) => nic.address !== '' && sameSubnet(nic.address, address, nic.mask));
}
