// The tests on single objects that objectives, their progress, performance tasks and test scenarios share.
import { listClusterNodes } from '../cluster/members.ts';
import { groupState, nodeState } from '../cluster/states.ts';
import type { Group } from '../cluster/world.ts';
import { findGroupByName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { countWeightedAffectedEvsUsers } from '../exchange/availability.ts';
import { mailServiceState } from '../exchange/mail-state.ts';
import type { ExchangeVirtualServer } from '../exchange/world.ts';
import type { ComputerNode } from '../windows/world.ts';

export const isMemberUp = (world: World, node: ComputerNode): boolean =>
  listClusterNodes(world).includes(node) && nodeState(world, node.id) === 'Up';

export const hasExchange2003 = ({ exchange }: ComputerNode): boolean =>
  exchange !== null && exchange.version === undefined;

/** Returns the name of a group's owner, or an empty string if the group does not exist. */
export const getGroupOwnerName = (world: World, group: Group | undefined): string =>
  group === undefined ? '' : (world.entities.node[group.owner]?.name ?? '');

/** Whether one of the named nodes owns the group. Without a list, any owner is accepted. */
export const isGroupOnAnyOf = (world: World, group: Group, nodes: readonly string[] | undefined): boolean =>
  nodes?.includes(getGroupOwnerName(world, group)) ?? true;

/** Returns the named group if it is online. */
export function findOnlineGroup(world: World, name: string): Group | undefined {
  const group = findGroupByName(world, name);
  return group !== undefined && groupState(world, group) === 'Online' ? group : undefined;
}

export const isMailServiceUp = (world: World, evs: ExchangeVirtualServer): boolean =>
  mailServiceState(world, evs.id) === 'up';

/** Whether the EVS is currently accumulating no downtime. */
export const servesEveryone = (world: World, evs: ExchangeVirtualServer): boolean =>
  countWeightedAffectedEvsUsers(world, evs.id) === 0;
