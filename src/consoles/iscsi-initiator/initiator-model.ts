import type { Command, ComputerNode, World } from '#domain';
import {
  findIscsiTarget,
  initiatorOf,
  iscsiPathCount,
  listDiscoveredTargets,
  targetIqn,
} from '#domain/selectors';

/** The status of the initiator's connection to a target. */
export type TargetStatus = 'connected' | 'reconnecting' | 'inactive';

export interface TargetRow {
  readonly id: string;
  /** The storage array's name, which commands use to identify the target. */
  readonly array: string;
  /** The target's iSCSI name. */
  readonly name: string;
  readonly status: TargetStatus;
  readonly persistent: boolean;
}

export interface PortalRow {
  readonly id: string;
  readonly address: string;
}

/** Lists the targets that the computer's initiator has discovered (T-18). */
export function targetRows(world: World, computer: ComputerNode): readonly TargetRow[] {
  return listDiscoveredTargets(world, computer).map((id) => {
    const array = world.entities.device[id]?.name ?? '';
    const { loggedOn = false, persistent = false } = findIscsiTarget(computer, id) ?? {};
    const live = iscsiPathCount(world, computer.id, id) > 0 ? 'connected' : 'reconnecting';
    return { id, array, name: targetIqn(array), status: loggedOn ? live : 'inactive', persistent };
  });
}

/** Lists the target portals in the order in which they were added. */
export function portalRows(computer: ComputerNode): readonly PortalRow[] {
  return initiatorOf(computer).portals.map((address) => ({ id: address, address }));
}

export const buildLogOnTargetCommand = (node: string, target: string, persistent: boolean): Command => ({
  type: 'logOnTarget',
  node,
  target,
  persistent,
});
