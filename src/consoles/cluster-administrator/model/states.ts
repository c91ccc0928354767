import type { Group, NetworkId, NodeId, ResourceId, World } from '#domain';
import { groupState, interfaceState, networkState, nodeState, resourceState, rows } from '#domain/selectors';
import type { StatusBadge } from './cluster-object.ts';

/** Maps each state to its translation key in `consoles-cluadmin`. */
const stateKeys = {
  Online: 'online',
  Offline: 'offline',
  Failed: 'failed',
  'Online Pending': 'onlinePending',
  'Offline Pending': 'offlinePending',
  'Partially Online': 'partiallyOnline',
  Pending: 'pending',
  Up: 'up',
  Down: 'down',
  Paused: 'paused',
  Joining: 'joining',
  Unknown: 'unknown',
  Partitioned: 'partitioned',
  Unavailable: 'unavailable',
  Unreachable: 'unreachable',
} as const;

/** A state name as Windows spells it. */
export type WindowsStateName = keyof typeof stateKeys;
export type StateLabelKey = (typeof stateKeys)[WindowsStateName];

const badges: Partial<Readonly<Record<StateLabelKey, StatusBadge>>> = {
  offline: 'offline',
  failed: 'error',
  onlinePending: 'pending',
  offlinePending: 'pending',
  partiallyOnline: 'warning',
  pending: 'pending',
  down: 'error',
  paused: 'paused',
  joining: 'pending',
  unknown: 'warning',
  partitioned: 'warning',
  unavailable: 'warning',
  unreachable: 'warning',
};

/** A state's label key and icon badge (U-7). Healthy states have a null badge. */
export interface DisplayState {
  readonly key: StateLabelKey;
  readonly badge: StatusBadge | null;
}

function toDisplayState(state: WindowsStateName): DisplayState {
  const key = stateKeys[state];
  return { key, badge: badges[key] ?? null };
}

/** Returns the label key and icon badge for a node's state (N-1 to N-5). */
export const nodeDisplayState = (world: World, id: NodeId): DisplayState =>
  toDisplayState(nodeState(world, id));
/** Returns the label key and icon badge for a group's state (G-1 to G-6). */
export const groupDisplayState = (world: World, group: Group): DisplayState =>
  toDisplayState(groupState(world, group));
/** Returns the label key and icon badge for a resource's state. */
export const resourceDisplayState = (world: World, id: ResourceId): DisplayState =>
  toDisplayState(resourceState(world, id));
/** Returns the label key and icon badge for a network's state (W-7 to W-11). */
export const networkDisplayState = (world: World, id: NetworkId): DisplayState =>
  toDisplayState(networkState(world, id));
/** Returns the label key and icon badge for a network interface's state (W-12 to W-15). */
export const interfaceDisplayState = (world: World, node: NodeId, network: NetworkId): DisplayState =>
  toDisplayState(interfaceState(world, node, network));

/** Counts the groups that are coming online, going offline or moving. */
export function countPendingGroups(world: World): number {
  return rows(world, 'group').filter((group) => groupDisplayState(world, group).badge === 'pending').length;
}
