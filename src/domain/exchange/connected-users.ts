import type { EvsId, NodeId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { runningJobs } from '../windows/computers.ts';
import { countAffectedEvsUsers } from './availability.ts';
import { serverLoadParameters } from './load-model.ts';
import { mailServiceState } from './mail-state.ts';
import type { ExchangeVirtualServer } from './world.ts';

/** The total and connected user counts of an EVS. */
export interface EvsUserCounts {
  readonly evs: EvsId;
  readonly name: string;
  /** The number of users who currently have their mailboxes open. */
  readonly connected: number;
  readonly users: number;
}

const listEvsOnNode = (world: World, node: NodeId): readonly ExchangeVirtualServer[] =>
  rows(world, 'evs').filter(({ group }) => world.entities.group[group]?.owner === node);

/**
 * Returns user counts for each EVS that a node owns. A hung or failed EVS is listed with no connected users.
 */
export function listEvsUserCountsOnNode(world: World, node: NodeId): readonly EvsUserCounts[] {
  return listEvsOnNode(world, node).map(({ id, name, users }) => ({
    evs: id,
    name,
    users,
    connected: mailServiceState(world, id) === 'up' ? users - countAffectedEvsUsers(world, id) : 0,
  }));
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/**
 * Whether connected users and running jobs saturate the processors of the node that hosts an EVS [SIM]. A node
 * within the connection limit never counts as saturated (L-10, L-11).
 */
export function isHostSaturated(world: World, evs: ExchangeVirtualServer): boolean {
  const { connectionLimit, cpuAtLimit, cpuIdle, cpuJob, cpuSaturated } = serverLoadParameters;
  const node = world.entities.node[world.entities.group[evs.group]?.owner ?? 'node:'];
  if (node === undefined) return false;
  const isSaturatedBy = (users: number): boolean => {
    if (users <= connectionLimit) return false;
    const jobs = runningJobs(world, node).map(({ jobKind }) => cpuJob[jobKind]);
    const load = (sum(Object.values(cpuAtLimit)) * users) / connectionLimit;
    return load + sum([...Object.values(cpuIdle), ...jobs]) >= cpuSaturated;
  };
  // This runs after every event, and counting connected users is much slower than counting all of them.
  return (
    isSaturatedBy(sum(listEvsOnNode(world, node.id).map(({ users }) => users))) &&
    isSaturatedBy(sum(listEvsUserCountsOnNode(world, node.id).map(({ connected }) => connected)))
  );
}
