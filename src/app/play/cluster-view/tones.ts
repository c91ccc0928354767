import type { GroupView, NodeView } from '#cluster-view';
import type {
  GroupState,
  InterfaceState,
  NetworkState,
  NlbHostStatus,
  NodeState,
  ResourceState,
} from '#domain/selectors';
import type { WallTone } from '#rack/model';

export type ObjectState = NodeState | GroupState | ResourceState | NetworkState | InterfaceState;

export const stateTones: Readonly<Record<ObjectState, WallTone>> = {
  Up: 'good',
  Online: 'good',
  Paused: 'warning',
  Joining: 'warning',
  Pending: 'warning',
  'Online Pending': 'warning',
  'Offline Pending': 'warning',
  'Partially Online': 'warning',
  Partitioned: 'warning',
  Unreachable: 'warning',
  Down: 'alarm',
  Failed: 'alarm',
  Offline: 'idle',
  Unavailable: 'idle',
  Unknown: 'idle',
};

export const hostTones: Readonly<Record<NlbHostStatus, WallTone>> = {
  converged: 'good',
  converging: 'warning',
  draining: 'warning',
  stopped: 'idle',
  suspended: 'idle',
  misconfigured: 'alarm',
  unreachable: 'alarm',
};

/** Whether the group is still reported as running although its node has failed. */
export const isGroupUnresponsive = ({ state }: GroupView, owner: NodeView | undefined): boolean =>
  owner?.isSilent === true && state !== 'Offline';

export function getGroupTone(group: GroupView, owner: NodeView | undefined): WallTone {
  if (isGroupUnresponsive(group, owner)) return 'alarm';
  return group.state === 'Online' && group.hasAffectedUsers ? 'warning' : stateTones[group.state];
}
