import { chartPath } from '../core/charts.ts';
import type { DeviceId, NodeId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { ComputerNode, Job, JobKind, JobOf, Nic } from './world.ts';

/** The machine itself, below Windows and the cluster. */
export type ComputerState = 'off' | 'starting' | 'running' | 'shuttingDown' | 'hung' | 'noSystem' | 'setup';

/** Whether Windows runs on this computer. */
export function computerState(world: World, node: NodeId): ComputerState {
  return (chartPath(world, `computer:${node}`) || 'off') as ComputerState;
}

/** Whether commands can be given at this computer's desktop. */
export function isRunning(world: World, node: NodeId): boolean {
  return computerState(world, node) === 'running';
}

/** Network connections of a computer, in the order in which Windows found them, which is mostly that of the ports. */
export function nicsOf(world: World, node: ComputerNode): readonly Nic[] {
  return rows(world, 'nic').filter((nic) => nic.node === node.id);
}

/** Network connections of a computer in the order in which network services use them (W-37). */
export function nicsInBindingOrder(world: World, node: ComputerNode): readonly Nic[] {
  const nics = nicsOf(world, node);
  if (node.bindingOrder === undefined) return nics;
  return node.bindingOrder.map((id) => world.entities.nic[id]).filter((nic) => nic !== undefined);
}

/** Work that is going on at a computer. */
export function runningJobs(world: World, node: ComputerNode): readonly Job[] {
  return rows(world, 'job').filter((job) => job.node === node.id && job.state === 'running');
}

/** Long work of one kind on any computer, finished or not, the oldest first. */
export function jobsOf<K extends JobKind>(world: World, kind: K): readonly JobOf<K>[] {
  return rows(world, 'job').filter((job): job is Job & JobOf<K> => job.jobKind === kind);
}

/** The Windows computer that runs on this device, if the device is a server. */
export function computerOn(world: World, device: DeviceId): ComputerNode | undefined {
  return rows(world, 'node').find((node) => node.device === device);
}
