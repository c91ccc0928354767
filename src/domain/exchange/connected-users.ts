import type { EvsId, NodeId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { countAffectedEvsUsers } from './availability.ts';
import { mailServiceState } from './mail-state.ts';

/** The total and connected user counts of an EVS. */
export interface EvsUserCounts {
  readonly evs: EvsId;
  readonly name: string;
  /** The number of users who currently have their mailboxes open. */
  readonly connected: number;
  readonly users: number;
}

/**
 * Returns user counts for each EVS that a node owns. A hung or failed EVS is listed with no connected users.
 */
export function listEvsUserCountsOnNode(world: World, node: NodeId): readonly EvsUserCounts[] {
  return rows(world, 'evs')
    .filter(({ group }) => world.entities.group[group]?.owner === node)
    .map(({ id, name, users }) => ({
      evs: id,
      name,
      users,
      connected: mailServiceState(world, id) === 'up' ? users - countAffectedEvsUsers(world, id) : 0,
    }));
}
